# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.fl
    type: attribute_group
    display_name: Federated learning
    stability: development
    brief: >-
      Clients train a model together and exchange only models; the training data stays with them.
    source: >-
      McMahan et al., Communication-Efficient Learning of Deep Networks from Decentralized Data,
      AISTATS 2017
    attributes:
      - id: fl.client.id
        type: string
        strict: keep
        brief: ID of the client in the round.
        examples: [node-3]
        stability: development
      - id: fl.round
        type: int
        brief: Number of the communication round, counted from 1.
        unit: "{round}"
        min: 1
        examples: [1, 12]
        stability: development
      - id: fl.clients
        type: int
        brief: Number of clients whose updates are aggregated in this round.
        unit: "{client}"
        min: 0
        examples: [5]
        stability: development
      - id: fl.clients.failed
        type: int
        brief: Number of clients selected for the round that delivered no usable update.
        unit: "{client}"
        min: 0
        examples: [0, 1]
        stability: development
      - id: fl.epochs
        type: int
        brief: Number of passes over the client's data in this round (E in the paper).
        unit: "{epoch}"
        min: 0
        examples: [5]
        stability: development
      - id: fl.examples
        type: int
        brief: >-
          Number of examples that the client trained on; its weight in the average (n_k in the
          paper).
        unit: "{example}"
        min: 0
        examples: [600]
        stability: development
      - id: fl.loss
        type: double
        brief: Mean loss of the client's model after training, or of the aggregated model.
        unit: "1"
        examples: [0.231]
        stability: development
      - id: fl.accuracy
        type: double
        brief: Accuracy of the aggregated model on held-out data, from 0 to 1.
        unit: "1"
        min: 0
        max: 1
        examples: [0.91]
        stability: development
      - id: fl.strategy
        type:
          members:
            - id: fed_avg
              value: fed_avg
              brief: >-
                Average of the clients' models, weighted by their number of examples (McMahan et al.
                2017).
              stability: development
            - id: fed_sgd
              value: fed_sgd
              brief: Average of the clients' gradients of one step (McMahan et al. 2017).
              stability: development
            - id: fed_prox
              value: fed_prox
              brief: >-
                Averaging, with a proximal term that keeps clients near the global model (Li et al.
                2020).
              stability: development
            - id: fed_adam
              value: fed_adam
              brief: Adam optimizer at the server, applied to the mean update (Reddi et al. 2021).
              stability: development
            - id: fed_yogi
              value: fed_yogi
              brief: Yogi optimizer at the server, applied to the mean update (Reddi et al. 2021).
              stability: development
            - id: fed_adagrad
              value: fed_adagrad
              brief: >-
                Adagrad optimizer at the server, applied to the mean update (Reddi et al. 2021).
              stability: development
            - id: scaffold
              value: scaffold
              brief: >-
                Averaging, with control variates that correct client drift (Karimireddy et al.
                2020).
              stability: development
            - id: trimmed_mean
              value: trimmed_mean
              brief: >-
                Mean of each coordinate without its extremes; tolerates malicious clients (Yin et
                al. 2018).
              stability: development
            - id: median
              value: median
              brief: Median of each coordinate; tolerates malicious clients (Yin et al. 2018).
              stability: development
            - id: krum
              value: krum
              brief: >-
                The update closest to its neighbours; tolerates malicious clients (Blanchard et al.
                2017).
              stability: development
            - id: other
              value: other
              brief: Any other strategy.
              stability: development
        brief: Strategy that aggregates the updates.
        examples: [fed_avg]
        java_enum: AggregationStrategy
        stability: development
      - id: fl.model.size
        type: int
        brief: Size of the transferred model or update.
        unit: By
        min: 0
        examples: [26480]
        stability: development
      - id: fl.model.hash
        type: string
        strict: code
        brief: Hash of the transferred bytes, to compare both ends.
        examples: ["sha256:1b4f0e9851971998e732078544c96b36"]
        stability: development
      - id: fl.global_model.hash
        type: string
        strict: hash
        brief: Hash of the global model that the training starts from.
        note: >-
          Leave it out if clients are meant to start from different models, as in asynchronous or
          personalized training, or if a cluster runs several jobs whose rounds have equal numbers.
        examples: [9f86d081]
        java: globalModelHash
        stability: development
      - id: fl.missing.ids
        type: "string[]"
        strict: keep
        brief: IDs of the invited clients whose update did not arrive in time.
        examples: [[node-2]]
        stability: development

  - id: span.fl.local_training
    type: span
    java: localTraining
    span_kind: internal
    stability: development
    brief: Training of the global model on a client's own data.
    source: >-
      McMahan et al., Communication-Efficient Learning of Deep Networks from Decentralized Data,
      AISTATS 2017, Algorithm 1 (ClientUpdate)
    attributes:
      - ref: fl.client.id
        requirement_level: required
      - ref: fl.round
        requirement_level: required
      - ref: fl.epochs
        requirement_level: recommended
      - ref: fl.examples
        requirement_level: recommended
      - ref: fl.loss
        requirement_level: recommended
      - ref: fl.global_model.hash
        requirement_level: opt_in

  - id: span.fl.aggregation
    type: span
    java: modelAggregation
    span_kind: internal
    stability: development
    brief: Aggregation of a round's updates into the next global model, at the server.
    source: >-
      McMahan et al., Communication-Efficient Learning of Deep Networks from Decentralized Data,
      AISTATS 2017, Algorithm 1 (server)
    links: The spans of the uploads that it aggregates.
    attributes:
      - ref: fl.round
        requirement_level: required
      - ref: fl.clients
        requirement_level: required
      - ref: fl.strategy
        requirement_level: recommended
      - ref: fl.loss
        requirement_level: recommended
      - ref: fl.accuracy
        requirement_level: recommended
      - ref: fl.clients.failed
        requirement_level: recommended
      - ref: fl.missing.ids
        requirement_level: recommended
    events: [fl.outlier]

  - id: span.fl.model_upload
    type: span
    java: modelUpload
    span_kind: [client, server]
    stability: development
    brief: >-
      Upload of a client's update: CLIENT at the client, SERVER at the aggregator.
    source: >-
      McMahan et al., Communication-Efficient Learning of Deep Networks from Decentralized Data,
      AISTATS 2017, Algorithm 1 (return of ClientUpdate)
    attributes:
      - ref: fl.client.id
        requirement_level: required
      - ref: fl.round
        requirement_level: recommended
      - ref: fl.model.size
        requirement_level: recommended
      - ref: fl.model.hash
        requirement_level: recommended

  - id: span.fl.model_download
    type: span
    java: modelDownload
    span_kind: [client, server]
    stability: development
    brief: >-
      Download of the global model: CLIENT at the client, SERVER at the aggregator.
    source: >-
      McMahan et al., Communication-Efficient Learning of Deep Networks from Decentralized Data,
      AISTATS 2017, Algorithm 1 (call of ClientUpdate)
    attributes:
      - ref: fl.client.id
        requirement_level: required
      - ref: fl.round
        requirement_level: required
      - ref: fl.model.size
        requirement_level: recommended
      - ref: fl.model.hash
        requirement_level: recommended

  - id: event.fl.outlier
    type: event
    name: fl.outlier
    stability: development
    brief: An update that was not merged, since it differs too much from the others.
    attributes:
      - ref: fl.client.id
        requirement_level: recommended

  - id: metric.fl.loss
    type: metric
    metric_name: fl.loss
    instrument: gauge
    unit: "1"
    stability: development
    brief: Loss of the aggregated model after the latest round.
    from:
      spans: [fl.aggregation]
      attribute: fl.loss

  - id: finding.straggler
    type: finding
    stability: development
    role: harm
    severity: warning
    follows: [downtime, isolation, no-consensus, latency]
    title: Training straggler
    brief: A client trains much more slowly than its peers and its baseline.
    check: Check its load and the size of its dataset.
    next: Compare the CPU load and dataset size of {subject} with those of the other clients.
    sentence: >-
      {subject} trains slowly: {value} per round, its peers {others}.
    evidence:
      - {span: fl.local_training, slow: duration}

  - id: finding.poison
    type: finding
    stability: development
    role: fault
    severity: warning
    title: Outlier model update
    brief: A client's model update is an outlier.
    check: Check its training data, and whether it is compromised.
    next: Exclude {subject} from aggregation until you have checked its training data.
    sentence: >-
      {subject}'s model update in round {fl.round} is an outlier.
    evidence:
      - {span: fl.aggregation, event: fl.outlier, about: fl.client.id}

  - id: finding.stale-model
    type: finding
    stability: development
    role: fault
    severity: warning
    follows: [crash, downtime, isolation, no-consensus]
    title: Different global models
    brief: Clients have started one round from different global models.
    check: Look for a client that trains on a cached model, and for a second aggregator.
    next: Check which model the smaller side has downloaded, and whether it has replaced its old one.
    sentence: "The clients started round {fl.round} from different global models: {sides}."
    evidence:
      - {span: fl.local_training, unique: fl.global_model.hash, per: fl.round}
    rising: true # another training begins with round 1 again
    keep: 30s # the next round may be right again
