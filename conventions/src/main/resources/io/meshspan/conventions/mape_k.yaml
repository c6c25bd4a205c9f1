# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.mape_k
    type: attribute_group
    display_name: MAPE-K autonomic loop
    stability: development
    brief: >-
      Loop by which a node manages itself: monitor, analyze, plan and execute over shared knowledge.
    note: The spans of the five phases are children of the cycle's span.
    source: Kephart & Chess, The Vision of Autonomic Computing, IEEE Computer 36(1), 2003
    attributes:
      - id: mape_k.cycle.number
        type: int
        brief: Number of the cycle since the node started, counted from 1.
        unit: "{cycle}"
        min: 1
        examples: [1, 1842]
        stability: development
      - id: mape_k.cycle.outcome
        type:
          members:
            - id: healthy
              value: healthy
              brief: No anomaly was found.
              stability: development
            - id: healed
              value: healed
              brief: Anomalies were found, and all planned actions succeeded.
              stability: development
            - id: degraded
              value: degraded
              brief: >-
                An anomaly remains that no action could remove, but the node still serves requests.
              stability: development
            - id: failed
              value: failed
              brief: The loop could not complete the cycle.
              stability: development
        brief: State of the node after the cycle.
        examples: [healthy, healed]
        outcome: true
        stability: development
      - id: mape_k.metrics.count
        type: int
        brief: Number of sensor readings in the monitor phase.
        unit: "{reading}"
        min: 0
        examples: [24]
        stability: development
      - id: mape_k.anomalies.count
        type: int
        brief: Number of deviations from the desired state that the analysis found.
        unit: "{anomaly}"
        min: 0
        examples: [0, 2]
        stability: development
      - id: mape_k.analysis.confidence
        type: double
        brief: Confidence of the analysis in its result, from 0 (a guess) to 1 (certain).
        unit: "1"
        min: 0
        max: 1
        examples: [0.92]
        stability: development
      - id: mape_k.actions.planned
        type: int
        brief: Number of actions in the change plan.
        unit: "{action}"
        min: 0
        examples: [1]
        stability: development
      - id: mape_k.actions.executed
        type: int
        brief: Number of planned actions that succeeded.
        unit: "{action}"
        min: 0
        examples: [1]
        stability: development
      - id: mape_k.actions.failed
        type: int
        brief: Number of planned actions that failed.
        unit: "{action}"
        min: 0
        examples: [0]
        stability: development
      - id: mape_k.insights.stored
        type: int
        brief: Number of facts added to the shared knowledge.
        unit: "{insight}"
        min: 0
        examples: [3]
        stability: development
      - id: mape_k.anomaly.kind
        type: string
        brief: Kind of the anomaly.
        examples: [peer_lost, commit_lag, link_rtt]
        stability: development
      - id: mape_k.anomaly.subject
        type: string
        brief: Component, peer or link that deviates.
        examples: [node-4, "node-1->node-2"]
        stability: development
      - id: mape_k.anomaly.score
        type: double
        brief: >-
          Distance of the subject from its normal state, on the detector's own scale; larger is
          further.
        unit: "1"
        examples: [4.2]
        stability: development
      - id: mape_k.action.kind
        type: string
        brief: Kind of the action.
        examples: [re_route, re_join, restart]
        stability: development
      - id: mape_k.action.target
        type: string
        brief: Component, peer or link that the action applies to.
        examples: [node-4]
        stability: development
      - id: mape_k.action.outcome
        type:
          members:
            - id: succeeded
              value: succeeded
              brief: The effector reported success.
              stability: development
            - id: failed
              value: failed
              brief: The effector rejected the action or reported an error.
              stability: development
            - id: skipped
              value: skipped
              brief: The action was no longer needed.
              stability: development
        brief: Outcome of the action.
        examples: [succeeded]
        stability: development

  - id: span.mape_k.cycle
    type: span
    java: cycle
    span_kind: internal
    stability: development
    brief: >-
      One pass of the autonomic manager through its loop, from the first reading to the last action.
    source: Kephart & Chess, The Vision of Autonomic Computing, IEEE Computer 36(1), 2003
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: mape_k.cycle.number
        requirement_level: recommended
      - ref: mape_k.cycle.outcome
        requirement_level: recommended

  - id: span.mape_k.monitor
    type: span
    java: monitorPhase
    span_kind: internal
    stability: development
    brief: Collection and correlation of readings from the sensors of the managed element.
    source: Kephart & Chess, The Vision of Autonomic Computing, IEEE Computer 36(1), 2003
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: mape_k.metrics.count
        requirement_level: recommended

  - id: span.mape_k.analyze
    type: span
    java: analyzePhase
    span_kind: internal
    stability: development
    brief: Comparison of the observed with the desired state, to decide whether a change is needed.
    source: Kephart & Chess, The Vision of Autonomic Computing, IEEE Computer 36(1), 2003
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: mape_k.anomalies.count
        requirement_level: recommended
      - ref: mape_k.analysis.confidence
        requirement_level: recommended
    events: [mape_k.anomaly]

  - id: span.mape_k.plan
    type: span
    java: planPhase
    span_kind: internal
    stability: development
    brief: Creation of an ordered change plan from the result of the analysis.
    source: Kephart & Chess, The Vision of Autonomic Computing, IEEE Computer 36(1), 2003
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: mape_k.actions.planned
        requirement_level: recommended

  - id: span.mape_k.execute
    type: span
    java: executePhase
    span_kind: internal
    stability: development
    brief: Execution of the change plan through the effectors of the managed element.
    source: Kephart & Chess, The Vision of Autonomic Computing, IEEE Computer 36(1), 2003
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: mape_k.actions.executed
        requirement_level: recommended
      - ref: mape_k.actions.failed
        requirement_level: recommended
    events: [mape_k.action]

  - id: span.mape_k.knowledge
    type: span
    java: knowledgePhase
    span_kind: internal
    stability: development
    brief: Update of the shared knowledge with the results of this cycle, for use in the next.
    source: Kephart & Chess, The Vision of Autonomic Computing, IEEE Computer 36(1), 2003
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: mape_k.insights.stored
        requirement_level: recommended

  - id: event.mape_k.anomaly
    type: event
    name: mape_k.anomaly
    stability: development
    brief: A deviation from the desired state that the analysis found.
    attributes:
      - ref: mape_k.anomaly.kind
        requirement_level: recommended
      - ref: mape_k.anomaly.subject
        requirement_level: recommended
      - ref: mape_k.anomaly.score
        requirement_level: recommended

  - id: event.mape_k.action
    type: event
    name: mape_k.action
    stability: development
    brief: An action of the plan that was executed or skipped.
    attributes:
      - ref: mape_k.action.kind
        requirement_level: recommended
      - ref: mape_k.action.target
        requirement_level: recommended
      - ref: mape_k.action.outcome
        requirement_level: recommended

  - id: metric.mape_k.anomalies
    type: metric
    metric_name: mape_k.anomalies
    instrument: counter
    unit: "{anomaly}"
    stability: development
    brief: Deviations from the desired state found by the analysis.
    from:
      spans: [mape_k.analyze]
      attribute: mape_k.anomalies.count

  - id: finding.stall
    type: finding
    stability: development
    title: Self-management fails
    brief: A node's autonomic loop fails.
    check: Open the trace to see which phase fails or times out.
    sentence: >-
      {subject}'s autonomic loop failed in cycle {mape_k.cycle.number}.
    evidence:
      - {span: mape_k.cycle, attribute: mape_k.cycle.outcome, is: failed}
