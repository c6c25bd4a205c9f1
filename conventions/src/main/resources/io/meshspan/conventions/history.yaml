# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.history
    type: attribute_group
    display_name: Client history
    stability: development
    brief: The calls that clients make to a replicated store, and what they saw.
    source: "Herlihy & Wing, Linearizability: A Correctness Condition for Concurrent Objects, 1990"
    attributes:
      - id: history.key
        type: string
        strict: hash
        brief: The register or other object. Operations on different keys are independent.
        examples: [x, orders/17]
        stability: development
      - id: history.type
        type:
          members:
            - id: read
              brief: Returns the value, and does not change it.
              stability: development
            - id: write
              brief: Replaces the value. Without a value, it deletes.
              stability: development
            - id: cas
              brief: Compare-and-set. Replaces the value if it is the expected one.
              stability: development
            - id: append
              brief: Adds a text to the end of the value.
              stability: development
            - id: other
              brief: An operation of your own model, which `history.name` names.
              stability: development
        brief: What the operation does.
        examples: [read]
        java_enum: OperationType
        stability: development
      - id: history.value
        type: string
        strict: hash
        brief: What was written, appended or read; absent if a read found nothing.
        note: A version or a hash of the value will do, except with `append`.
        examples: ["5"]
        stability: development
      - id: history.expected
        type: string
        strict: hash
        brief: What a `cas` expected; absent if it expected nothing.
        examples: ["4"]
        stability: development
      - id: history.outcome
        type:
          members:
            - id: ok
              brief: It took effect between the span's start and its end.
              stability: development
            - id: failed
              brief: It certainly had no effect, and says nothing about the value.
              error: true
              stability: development
            - id: mismatch
              brief: A `cas` saw another value than the expected one.
              stability: development
            - id: unknown
              brief: It may take effect at any later time, or never, as after a timeout.
              error: true
              stability: development
        brief: How the operation ended. A span without it counts as `unknown`.
        examples: [ok]
        outcome: true
        java_enum: OperationOutcome
        stability: development
      - id: history.version
        type: int
        brief: >-
          The key's version after the operation: a number that grows with each write, such as a
          revision, offset or zxid.
        examples: [17]
        stability: development
      - id: history.server.id
        type: string
        strict: keep
        brief: ID of the node that answered, or that was asked last.
        examples: [node-2]
        stability: development
      - id: history.name
        type: string
        strict: code
        brief: The name of an operation of type `other`. Its argument is `history.value`.
        examples: [dequeue]
        stability: development
      - id: history.result
        type: string
        strict: hash
        brief: What an operation of type `other` returned.
        examples: [job-7]
        java: returned
        stability: development

  - id: span.history.operation
    type: span
    java: operation
    span_kind: client
    stability: development
    brief: One call of a client, from its invocation to its return.
    note: It includes all retries of the call.
    source: Herlihy & Wing, Linearizability, 1990, §2.1
    attributes:
      - ref: history.key
        requirement_level: required
      - ref: history.type
        requirement_level: required
      - ref: history.value
        requirement_level: recommended
      - ref: history.expected
        requirement_level: recommended
      - ref: history.outcome
        requirement_level: recommended
      - ref: history.version
        requirement_level: recommended
      - ref: history.server.id
        requirement_level: recommended
      - ref: history.name
        requirement_level: opt_in
      - ref: history.result
        requirement_level: opt_in

  - id: finding.stale-read
    type: finding
    stability: development
    role: fault
    severity: critical
    title: Stale read or lost write
    brief: >-
      A call began after another had ended, but got an older version of the key. Either the server
      has answered from an old state, or an acknowledged write is lost.
    note: >-
      Give `history.version` only to calls that are meant to be linearizable.
    check: >-
      Check whether a follower or a deposed leader answers reads, and whether writes are
      acknowledged before they are committed.
    next: >-
      Read the key from the current leader. If the newer version is missing there too, a write is lost.
    sentence: >-
      {node}'s {history.type} of {history.key} got version {history.version} from
      {history.server.id|the store}, {lasted} after {earlier} had returned version {peak}.
    evidence:
      - span: history.operation
        never_stale: history.version
        per: history.key
        attribute: history.outcome
        is: ok
        writes:
          - {attribute: history.type, is: write}
          - {attribute: history.type, is: cas}
          - {attribute: history.type, is: append}

view:
  - {title: Calls, figure: true, span: history.operation, value: count}
  - {title: "Latency, p95", figure: true, span: history.operation, value: duration, statistic: p95}
  - {title: Failed or unknown, figure: true, span: history.operation, value: errors, statistic: mean}
  - {title: Calls, table: Servers, span: history.operation, value: count, by: &server [history.server.id, history.type]}
  - {title: "Latency, p95", table: Servers, span: history.operation, value: duration, statistic: p95, by: *server}
  - {title: Failed or unknown, table: Servers, span: history.operation, value: errors, statistic: mean, by: *server}
  - {title: Highest version that each client saw, span: history.operation, value: history.version, statistic: max, findings: [stale-read]}
  - {title: Calls by outcome, span: history.operation, value: count, by: [history.outcome]}
