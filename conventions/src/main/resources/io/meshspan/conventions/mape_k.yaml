# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.mape_k
    type: attribute_group
    display_name: MAPE-K autonomic loop
    stability: development
    brief: >-
      Loop by which a node manages itself: monitor, analyze, plan and execute over shared knowledge.
    note: >-
      The spans of the five phases are children of the cycle's span. A controller, such as a
      Kubernetes operator, runs one loop for each resource and has no phases. It records
      `mape_k.reconcile`.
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
        strict: code
        brief: Kind of the anomaly.
        examples: [peer_lost, commit_lag, link_rtt]
        stability: development
      - id: mape_k.anomaly.subject
        type: string
        strict: keep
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
        strict: code
        brief: Kind of the action.
        examples: [re_route, re_join, restart]
        stability: development
      - id: mape_k.action.target
        type: string
        strict: keep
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
      - id: mape_k.controller
        type: string
        strict: code
        brief: Name of the controller.
        examples: [sitereconciler]
        stability: development
      - id: mape_k.resource.name
        type: string
        strict: hash
        brief: >-
          The resource that is reconciled: its kind, its namespace if it has one, and its name.
        examples: [Site default/shop]
        java: resource
        stability: development
      - id: mape_k.resource.generation
        type: int
        brief: Version of the resource's desired state.
        min: 0
        examples: [4]
        java: generation
        stability: development
      - id: mape_k.trigger.cause
        type:
          members:
            - id: change
              value: change
              brief: The resource has changed.
              stability: development
            - id: dependent_change
              value: dependent_change
              brief: A resource that belongs to it has changed.
              stability: development
            - id: own_write
              value: own_write
              brief: A write of an earlier reconciliation of this resource has caused the change.
              stability: development
            - id: timer
              value: timer
              brief: A retry or a scheduled reconciliation is due.
              stability: development
            - id: start
              value: start
              brief: The controller has started.
              stability: development
            - id: other
              value: other
              brief: Another source of events, such as a poll of an external system.
              stability: development
        brief: Why the resource is reconciled.
        examples: [change]
        java: triggerCause
        stability: development
      - id: mape_k.trigger.resource
        type: string
        strict: hash
        brief: The resource that has changed.
        examples: [ConfigMap default/shop]
        java: changedResource
        stability: development
      - id: mape_k.reconcile.attempt
        type: int
        brief: Number of the attempt since the last success, counted from 1.
        unit: "{attempt}"
        min: 1
        examples: [1]
        java: attempt
        stability: development
      - id: mape_k.reconcile.queue_time
        type: double
        brief: How long the reconciliation waited for a thread.
        unit: s
        min: 0
        examples: [0.002]
        java: queueTime
        stability: development
      - id: mape_k.reconcile.outcome
        type:
          members:
            - id: succeeded
              value: succeeded
              brief: The reconciliation ended without an error.
              stability: development
            - id: failed
              value: failed
              brief: It failed, and is tried again or the controller has handled the error.
              stability: development
            - id: exhausted
              value: exhausted
              brief: It failed, and no retry follows.
              stability: development
        brief: Outcome of the reconciliation.
        examples: [succeeded]
        outcome: true
        stability: development
      - id: mape_k.repeat.count
        type: int
        brief: Number of reconciliations in a series that does not converge, including this one.
        note: >-
          With `mape_k.repeat.rival`, each one overwrote that writer's fields. Otherwise the
          controller's own writes triggered each one.
        unit: "{reconciliation}"
        min: 1
        examples: [2]
        java: repeatCount
        stability: development
      - id: mape_k.repeat.time
        type: double
        brief: Time since the series began.
        unit: s
        min: 0
        examples: [0.05]
        java: repeatTime
        stability: development
      - id: mape_k.repeat.resource
        type: string
        strict: hash
        brief: The resource that the series keeps writing.
        examples: [ConfigMap default/shop]
        java: repeatResource
        stability: development
      - id: mape_k.repeat.rival
        type: string
        strict: hash
        brief: The other writer of that resource; in Kubernetes, a field manager.
        examples: [helm]
        java: rival
        stability: development
      - id: mape_k.backlog.state
        type:
          members:
            - id: running
              value: running
              brief: Its reconciliation has not ended yet.
              stability: development
            - id: exhausted
              value: exhausted
              brief: Its last reconciliation failed, and no retry follows.
              stability: development
        brief: Why the resource is not reconciled yet.
        examples: [running]
        java: backlogState
        stability: development
      - id: mape_k.backlog.age
        type: double
        brief: How long the reconciliation has been running, or the resource has been failing.
        unit: s
        min: 0
        examples: [5.2]
        java: age
        stability: development
      - id: mape_k.backlog.size
        type: int
        brief: Number of the controller's resources in this state.
        unit: "{resource}"
        min: 1
        examples: [1]
        java: backlogSize
        stability: development
      - id: mape_k.backlog.starved
        type: int
        brief: Number of resources that wait for a thread; 0 while their queue moves.
        unit: "{resource}"
        min: 0
        examples: [0, 3]
        java: starved
        stability: development
      - id: mape_k.backlog.longest_time
        type: double
        brief: Time that the controller's longest recent successful reconciliation took.
        unit: s
        min: 0
        examples: [8.5]
        java: longestTime
        stability: development
      - id: mape_k.backlog.failure
        type: string
        strict: code
        brief: Why the last attempt failed, without any content of a resource.
        examples: [java.net.ConnectException]
        java: failure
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

  - id: span.mape_k.trigger
    type: span
    java: trigger
    span_kind: internal
    stability: development
    brief: >-
      A change or another event, from its arrival at a controller until its reconciliation starts.
    note: It is the parent of `mape_k.reconcile`.
    source: Java Operator SDK, documentation of reconcilers, event sources and retries
    attributes:
      - ref: mape_k.trigger.cause
        requirement_level: required
      - ref: mape_k.trigger.resource
        requirement_level: recommended

  - id: span.mape_k.reconcile
    type: span
    java: reconcile
    span_kind: internal
    stability: development
    brief: One attempt of a controller to bring a resource to its desired state.
    note: In Kubernetes it also has OpenTelemetry's `k8s.namespace.name`.
    source: Java Operator SDK, documentation of reconcilers, event sources and retries
    attributes:
      - ref: mape_k.controller
        requirement_level: required
      - ref: mape_k.resource.name
        requirement_level: required
      - ref: mape_k.resource.generation
        requirement_level: recommended
      - ref: mape_k.trigger.cause
        requirement_level: recommended
      - ref: mape_k.reconcile.attempt
        requirement_level: recommended
      - ref: mape_k.reconcile.queue_time
        requirement_level: recommended
      - ref: mape_k.reconcile.outcome
        requirement_level: recommended
      - ref: mape_k.repeat.count
        requirement_level: opt_in
      - ref: mape_k.repeat.time
        requirement_level: opt_in
      - ref: mape_k.repeat.resource
        requirement_level: opt_in
      - ref: mape_k.repeat.rival
        requirement_level: opt_in

  - id: span.mape_k.api_request
    type: span
    java: apiRequest
    span_kind: client
    stability: development
    brief: A request of a reconciliation to the server that stores the resources.
    note: >-
      Over HTTP it also has OpenTelemetry's `http.request.method` and `url.path`, and after a
      rejection `http.response.status_code`.
    source: Java Operator SDK, documentation of reconcilers, event sources and retries
    attributes:
      - ref: mape_k.controller
        requirement_level: required

  - id: span.mape_k.backlog
    type: span
    java: backlog
    span_kind: internal
    stability: development
    brief: >-
      A resource whose reconciliation takes long or was given up. Its controller reports it every
      five seconds.
    note: >-
      It has no duration, and links to the reconciliation's trace. OpenTelemetry's
      `code.function.name` says where a running reconciliation is.
    source: Java Operator SDK, documentation of reconcilers, event sources and retries
    attributes:
      - ref: mape_k.controller
        requirement_level: required
      - ref: mape_k.resource.name
        requirement_level: required
      - ref: mape_k.backlog.state
        requirement_level: required
      - ref: mape_k.backlog.age
        requirement_level: required
      - ref: mape_k.backlog.size
        requirement_level: recommended
      - ref: mape_k.backlog.starved
        requirement_level: recommended
      - ref: mape_k.backlog.longest_time
        requirement_level: recommended
      - ref: mape_k.reconcile.attempt
        requirement_level: recommended
      - ref: mape_k.backlog.failure
        requirement_level: opt_in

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
    role: harm
    severity: warning
    follows: [downtime, no-consensus]
    title: Autonomic loop failing
    brief: A node's autonomic loop fails.
    check: Open the trace to see which phase fails or times out.
    next: >-
      Open the trace of the failed cycle on {subject}, and find the phase that failed or timed out.
    sentence: >-
      {subject}'s autonomic loop failed in cycle {mape_k.cycle.number}.
    evidence:
      - {span: mape_k.cycle, attribute: mape_k.cycle.outcome, is: failed}

  - id: finding.futile-action
    type: finding
    stability: development
    role: harm
    severity: warning
    confidence: possible
    follows: [crash, downtime, disconnect, isolation, latency, errors, pressure, no-consensus]
    builds_up: true
    title: Action keeps repeating
    brief: An autonomic loop has repeated one action on one target for two minutes.
    note: It is a hint, because a loop that controls a rate acts all the time by design.
    check: Open a cycle to see the anomaly, and check whether the action addresses its cause.
    next: Open a cycle, and fix the anomaly of {subject} by hand.
    sentence: >-
      {nodes} has repeated {mape_k.action.kind} on {subject} for {lasted}.
    about: mape_k.action.target
    about_type: resource
    evidence:
      - span: mape_k.execute
        event: mape_k.action
        attribute: mape_k.actions.executed
        above: 0
        and: {attribute: mape_k.action.outcome, is: succeeded}
    same: mape_k.action.kind
    reports: 10
    for: 2m # longer than a restart, or a few steps of scaling
    gap: 30s # a rarer action may be routine

  - id: finding.flapping-action
    type: finding
    stability: development
    role: harm
    severity: warning
    confidence: possible
    follows: [crash, downtime, disconnect, isolation, latency, errors, pressure]
    builds_up: true
    title: Actions keep alternating
    brief: An autonomic loop has switched ten times between actions on one target.
    note: It is a hint, because a loop that follows a changing load does that by design.
    check: Check whether each action triggers the other. If so, separate their thresholds.
    next: Give the actions on {subject} separate thresholds, or a waiting time between them.
    sentence: >-
      {nodes} has kept switching between actions on {subject} for {lasted}, most recently to
      {mape_k.action.kind}.
    about: mape_k.action.target
    about_type: resource
    evidence:
      - span: mape_k.execute
        event: mape_k.action
        attribute: mape_k.actions.executed
        above: 0
        and: {attribute: mape_k.action.outcome, is: succeeded}
    changing: mape_k.action.kind
    reports: 10 # more than the steps of an escalation
    gap: 30s # slower changes may follow the load

  - id: finding.reconcile-loop
    type: finding
    stability: development
    role: fault
    severity: warning
    explains: [reconcile-loop]
    title: Reconcile loop
    brief: A controller's own writes keep triggering the next reconciliation of a resource.
    note: >-
      Needs 20 reconciliations in a row, over at least 3 s. Steps of 10 s or more may be a rollout,
      and are a hint until the 100th.
    check: >-
      Compare two versions of the written resource. Look for a timestamp, a random value, or a list
      whose order changes.
    next: >-
      Diff two consecutive versions of what the controller writes for {subject}, and find the field
      that keeps changing.
    evidence:
      - {span: mape_k.reconcile, attribute: mape_k.repeat.count, above: 9}

  - id: finding.contested-resource
    type: finding
    stability: development
    role: fault
    severity: warning
    explains: [contested-resource]
    title: Controller conflict
    brief: A controller keeps overwriting fields that another writer keeps setting.
    note: >-
      Needs 10 overwrites over at least 3 s, each less than 3 minutes after the last.
    check: >-
      Decide which of them owns the fields, and remove the fields from the other one's desired
      state.
    next: >-
      Find the fields that both writers set when {subject} is reconciled, and remove them from one
      writer's desired state.
    evidence:
      - {span: mape_k.reconcile, attribute: mape_k.repeat.count, above: 9}

  - id: finding.exhausted-retries
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [exhausted-retries]
    title: Retries exhausted
    brief: >-
      A controller has given up on a resource until its next change or scheduled reconciliation.
    note: >-
      Ends when the resource succeeds. If it is deleted, the controller must work on other
      resources for a minute.
    check: >-
      The controller's log has the error message. Fix the cause, then update the resource to trigger
      a reconciliation.
    next: >-
      Fix the error that {node} logged for {subject}. Then update the resource to trigger a
      reconciliation.
    evidence:
      - {span: mape_k.backlog}

  - id: finding.stuck-reconcile
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [stuck-reconcile]
    title: Reconciliation stuck
    brief: >-
      A reconciliation runs far longer than others did, and holds a thread that other resources
      need.
    note: >-
      Needs 2 minutes, or 5 s while the queue is blocked. It must also take twice as long as the
      longest recent success, or 30 minutes. It is a hint in its first minute, or if a similar run
      succeeded at the same time of an earlier day. After two similar successes within 22 days, it
      is not reported.
    check: >-
      Look for a call without a timeout; the node page shows stuck threads. Requeue the resource
      instead of blocking in the reconciler.
    next: >-
      Take a thread dump of {node}, and find the call that blocks the reconciliation of {subject}.
    evidence:
      - {span: mape_k.backlog}
