# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.ml
    type: attribute_group
    display_name: Machine-learning operations
    stability: development
    brief: Loading, training, evaluation and inference of models within the application.
    attributes:
      - id: ml.model.name
        type: string
        strict: hash
        brief: Name of the model in the application.
        examples: [link-quality]
        stability: development
      - id: ml.model.version
        type: string
        strict: code
        brief: >-
          Version of the model: a release, a round, or a hash of its weights.
        examples: ["12", "sha256:9f2c41d0"]
        stability: development
      - id: ml.input.size
        type: int
        brief: >-
          Number of values in the input: features, tokens or pixels. Of several tensors, the largest
          one counts.
        unit: "{value}"
        min: 0
        examples: [6]
        stability: development
      - id: ml.input.shape
        type: "int[]"
        brief: Dimensions of the largest input tensor.
        examples: [[1, 6]]
        stability: development
      - id: ml.batch.size
        type: int
        brief: Number of inputs in the call.
        unit: "{input}"
        min: 0
        examples: [1, 32]
        stability: development
      - id: ml.engine.name
        type: string
        strict: code
        brief: Name of the runtime that executes the model.
        examples: [OnnxRuntime, PyTorch]
        stability: development
      - id: ml.inference.concurrency
        type: int
        brief: >-
          Number of threads of the process that were in an inference of any model when this one
          started, including its own.
        unit: "{thread}"
        min: 1
        examples: [1, 16]
        stability: development
      - id: ml.output.score
        type: double
        brief: >-
          Output of the model: a probability, a regression value or a margin.
        unit: "1"
        examples: [0.87]
        stability: development
      - id: ml.training.epoch
        type: int
        brief: Number of the pass over the training data, counted from 1.
        unit: "{epoch}"
        min: 1
        examples: [1, 20]
        stability: development
      - id: ml.training.loss
        type: double
        brief: >-
          Mean loss over the training examples at the end; its scale depends on the loss function.
        unit: "1"
        examples: [0.0314]
        stability: development
      - id: ml.training.examples
        type: int
        brief: Number of training examples.
        unit: "{example}"
        min: 0
        examples: [1200]
        stability: development
      - id: ml.training.outcome
        type:
          members:
            - id: completed
              value: completed
              brief: The epoch ran to its end.
              stability: development
            - id: diverged
              value: diverged
              brief: The loss became infinite or NaN. The span then has no loss.
              stability: development
            - id: stopped
              value: stopped
              brief: The training ended within the epoch.
              stability: development
        brief: Outcome of the epoch.
        examples: [completed]
        stability: development
      - id: ml.evaluation.loss
        type: double
        brief: Mean loss over the evaluation examples, also called validation loss.
        unit: "1"
        examples: [0.0402]
        stability: development
      - id: ml.evaluation.accuracy
        type: double
        brief: Share of evaluation examples that the model answered correctly, from 0 to 1.
        unit: "1"
        min: 0
        max: 1
        examples: [0.94]
        stability: development
      - id: ml.evaluation.examples
        type: int
        brief: Number of evaluation examples, none of them used in training.
        unit: "{example}"
        min: 0
        examples: [300]
        stability: development

  - id: span.ml.inference
    type: span
    java: modelInference
    span_kind: internal
    stability: development
    brief: Inference of a model on one input or one batch of inputs.
    source: Goodfellow, Bengio & Courville, Deep Learning, 2016, §5.1.1 (the task)
    attributes:
      - ref: ml.model.name
        requirement_level: required
      - ref: ml.model.version
        requirement_level: recommended
      - ref: ml.input.size
        requirement_level: recommended
      - ref: ml.output.score
        requirement_level: recommended
      - ref: ml.input.shape
        requirement_level: recommended
      - ref: ml.batch.size
        requirement_level: recommended
      - ref: ml.engine.name
        requirement_level: recommended
      - ref: ml.inference.concurrency
        requirement_level: recommended

  - id: span.ml.training
    type: span
    java: modelTraining
    span_kind: internal
    stability: development
    brief: Fitting of a model's parameters to training examples by reducing the loss.
    source: >-
      Goodfellow, Bengio & Courville, Deep Learning, 2016, §8.1 (how learning differs from pure
      optimization)
    attributes:
      - ref: ml.model.name
        requirement_level: required
      - ref: ml.training.epoch
        requirement_level: recommended
      - ref: ml.training.loss
        requirement_level: recommended
      - ref: ml.training.examples
        requirement_level: recommended
      - ref: ml.training.outcome
        requirement_level: recommended
      - ref: ml.engine.name
        requirement_level: recommended

  - id: span.ml.evaluation
    type: span
    java: modelEvaluation
    span_kind: internal
    stability: development
    brief: Evaluation of a model on examples that it was not trained on.
    note: The accuracy also sets the gauge ml.model.accuracy.
    source: Goodfellow, Bengio & Courville, Deep Learning, 2016, §5.1.2 (the performance measure)
    attributes:
      - ref: ml.model.name
        requirement_level: required
      - ref: ml.evaluation.accuracy
        requirement_level: recommended
      - ref: ml.evaluation.examples
        requirement_level: recommended
      - ref: ml.evaluation.loss
        requirement_level: recommended
      - ref: ml.model.version
        requirement_level: recommended

  - id: span.ml.model_load
    type: span
    java: modelLoad
    span_kind: internal
    stability: development
    brief: Reading of a stored model, and its preparation for inference.
    source: ONNX Runtime's Java API, OrtEnvironment.createSession
    attributes:
      - ref: ml.model.name
        requirement_level: required
      - ref: ml.model.version
        requirement_level: recommended
      - ref: ml.engine.name
        requirement_level: recommended

  - id: metric.ml.model.accuracy
    type: metric
    metric_name: ml.model.accuracy
    instrument: gauge
    unit: "1"
    stability: development
    brief: Accuracy at the latest evaluation, from 0 to 1.
    from:
      spans: [ml.evaluation]
      attribute: ml.evaluation.accuracy

  - id: finding.reloaded-model
    type: finding
    stability: development
    role: fault
    severity: warning
    causes: [latency]
    title: Repeated model loading
    brief: A process keeps reloading one model, and spends more time on that than on inference.
    note: >-
      Needs 5 reloads in a row, each of at least 5 ms. It is a hint for 30 s, or for 5 minutes at
      startup if the model's name is only a version.
    check: Load the model once, and share it between requests.
    next: Make {node} load the model once and share it between requests.

  - id: finding.larger-inputs
    type: finding
    stability: development
    role: load
    severity: warning
    causes: [latency]
    explains: [inference-contention]
    title: Slow inference on larger inputs
    brief: >-
      A model's inference latency has risen, and its inputs are much larger than their baseline.
    note: >-
      15 of 20 inferences must take three times the median for their batch size, and 5 ms more.
      Their inputs must exceed twice the baseline's p90. It needs about 40 earlier inferences, is a
      hint for 30 s, and becomes the baseline only if you accept it.
    check: Find the caller in the traces. Truncate or split its inputs.
    next: Find the caller that sends the large inputs to {node}, and truncate or split them.

  - id: finding.inference-contention
    type: finding
    stability: development
    role: load
    severity: warning
    causes: [latency]
    title: Inference contention
    brief: A model's inference latency has risen, and its concurrency is far above its baseline.
    note: >-
      As for `larger-inputs`, with the number of concurrent inferences instead of the size.
    check: Limit the concurrent inferences or the engine's threads, batch the inputs, or add capacity.
    next: Limit the number of concurrent inferences on {node}.

  - id: finding.oversized-input
    type: finding
    stability: development
    role: fault
    severity: critical
    causes: [errors]
    title: Oversized model input
    brief: Inferences fail, but only for inputs that are larger than any that succeeded.
    note: >-
      Needs 3 failures, and is a hint for 30 s.
    check: Compare ml.input.shape with the model's limit. Truncate or split the inputs.
    next: Truncate or split inputs on {node} that exceed the model's limit.

  - id: finding.diverged-training
    type: finding
    stability: development
    role: fault
    severity: critical
    title: Training diverged
    brief: The training loss has become infinite or NaN.
    check: Lower the learning rate or clip the gradients, and look for NaN in the training data.
    next: >-
      Stop the training on {subject}, and resume from the last good checkpoint with a lower learning
      rate.
    sentence: "The training of {ml.model.name} on {subject} diverged: its loss is infinite or NaN."
    evidence:
      - {span: ml.training, attribute: ml.training.outcome, is: diverged}

view:
  - {title: Inferences, figure: true, span: ml.inference, value: count}
  - {title: "Latency, p95", figure: true, span: ml.inference, value: duration, statistic: p95}
  - {title: Failed, figure: true, span: ml.inference, value: errors, statistic: mean}
  - {title: Inferences, table: Models, span: ml.inference, value: count, by: &version [ml.model.name, ml.model.version]}
  - {title: "Latency, p50", table: Models, span: ml.inference, value: duration, statistic: p50, by: *version}
  - {title: "Latency, p95", table: Models, span: ml.inference, value: duration, statistic: p95, by: *version}
  - {title: Failed, table: Models, span: ml.inference, value: errors, statistic: mean, by: *version}
  - {title: Accuracy, table: Models, span: ml.evaluation, value: ml.evaluation.accuracy, by: *version}
  - {title: "Inference latency, p95", span: ml.inference, value: duration, statistic: p95, by: &model [ml.model.name, node]}
  - {title: "Input size, max", span: ml.inference, value: ml.input.size, statistic: max, by: *model, findings: [larger-inputs, oversized-input]}
  - {title: Concurrent inferences, span: ml.inference, value: ml.inference.concurrency, statistic: max, by: *model, findings: [inference-contention]}
  - {title: Failed inferences, span: ml.inference, value: errors, by: *model}
  - {title: Model load time, span: ml.model_load, value: duration, statistic: sum, by: *model, findings: [reloaded-model]}
  - {title: Accuracy, span: ml.evaluation, value: ml.evaluation.accuracy, statistic: last, by: *model}
  - {title: Evaluation examples, span: ml.evaluation, value: ml.evaluation.examples, statistic: last, by: *model}
  - {title: Training loss, span: ml.training, value: ml.training.loss, by: *model}
  - {title: Evaluation loss, span: ml.evaluation, value: ml.evaluation.loss, by: *model}
  - {title: Diverged epochs, span: ml.training, value: count, where: {attribute: ml.training.outcome, is: diverged}, by: *model, findings: [diverged-training]}
