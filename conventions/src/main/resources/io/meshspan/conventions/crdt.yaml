# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.crdt
    type: attribute_group
    display_name: CRDT synchronization
    stability: development
    brief: Replicated data types whose replicas change independently and converge to the same state.
    source: Shapiro, Preguiça, Baquero & Zawirski, Conflict-free Replicated Data Types, SSS 2011
    attributes:
      - id: crdt.type
        type: string
        strict: code
        brief: Data type, by its common name.
        examples: [g_counter, pn_counter, or_set, lww_map]
        stability: development
      - id: crdt.replica.id
        type: string
        strict: keep
        brief: ID of the replica that merges the received state.
        examples: [node-3]
        stability: development
      - id: crdt.key
        type: string
        strict: hash
        brief: Key of the replicated object, if a replica holds several.
        examples: [link-table, presence]
        stability: development
      - id: crdt.state.hash
        type: string
        strict: hash
        brief: Hash of the replica's value, in which the order of elements does not count.
        examples: [9f86d081]
        java: stateHash
        stability: development
      - id: crdt.version
        type: string
        strict: hash
        brief: The updates that the replica has seen, as a sorted version vector or its hash.
        examples: ["a:4,b:7"]
        stability: development
      - id: crdt.changes.count
        type: int
        brief: Number of elements that the merge changed; 0 if it brought nothing new.
        unit: "{change}"
        min: 0
        examples: [0, 4]
        stability: development
      - id: crdt.merge.conflict
        type: boolean
        brief: Whether the merge resolved concurrent changes of the same element.
        examples: [false]
        stability: development
      - id: crdt.peers.count
        type: int
        brief: Number of replicas that the change is sent to.
        unit: "{peer}"
        min: 0
        examples: [4]
        stability: development
      - id: crdt.delta.size
        type: int
        brief: Size of the encoded delta, or of the full state if no delta is sent.
        unit: By
        min: 0
        examples: [312]
        stability: development

  - id: span.crdt.merge
    type: span
    java: crdtMerge
    span_kind: consumer
    stability: development
    brief: >-
      Merge of a state or delta from another replica into the local state: their least upper bound.
    source: >-
      Shapiro, Preguiça, Baquero & Zawirski, Conflict-free Replicated Data Types, SSS 2011,
      state-based objects (CvRDT)
    attributes:
      - ref: crdt.type
        requirement_level: required
      - ref: crdt.replica.id
        requirement_level: required
      - ref: crdt.changes.count
        requirement_level: recommended
      - ref: crdt.key
        requirement_level: recommended
      - ref: crdt.merge.conflict
        requirement_level: recommended

  - id: span.crdt.broadcast
    type: span
    java: crdtBroadcast
    span_kind: producer
    stability: development
    brief: Sending of a local change to other replicas, as a delta or as the full state.
    source: >-
      Almeida, Shoker & Baquero, Delta State Replicated Data Types, 2018; Shapiro, Preguiça, Baquero
      & Zawirski, Conflict-free Replicated Data Types, SSS 2011
    attributes:
      - ref: crdt.type
        requirement_level: required
      - ref: crdt.peers.count
        requirement_level: recommended
      - ref: crdt.delta.size
        requirement_level: recommended
      - ref: crdt.key
        requirement_level: recommended

  - id: span.crdt.status
    type: span
    java: crdtStatus
    span_kind: internal
    stability: development
    brief: A replica's state, reported about every ten seconds.
    note: It has no duration. With many keys, report a sample that is the same on all nodes.
    source: >-
      Shapiro, Preguiça, Baquero & Zawirski, Conflict-free Replicated Data Types, SSS 2011, strong
      eventual consistency
    attributes:
      - ref: crdt.state.hash
        requirement_level: required
      - ref: crdt.key
        requirement_level: recommended
      - ref: crdt.version
        requirement_level: recommended

  - id: metric.crdt.replication.lag
    type: metric
    metric_name: crdt.replication.lag
    instrument: gauge
    unit: s
    stability: development
    brief: Latest measured time from a change at its origin to its merge at this replica.
    recorded: true

  - id: finding.stale-crdt
    type: finding
    stability: development
    role: harm
    severity: warning
    confidence: very_likely
    follows: [downtime, disconnect, isolation]
    explains: [stale-crdt]
    builds_up: true # the replicas differ only from the next update on
    title: Replicas do not converge
    brief: A replica has kept its state for a minute, while another has had only different ones.
    note: A replica that is cut off, but keeps changing its own state, is not found.
    check: Check whether its updates are sent, arrive, and can be decoded.
    next: Test connectivity between {nodes}, and look for failed `crdt.merge` spans.
    sentence: "The replicas have not converged for {lasted}: {sides}."
    evidence:
      - {span: crdt.status, converges: crdt.state.hash, group: crdt.key}
    for: 60s # many rounds of gossip
    gap: 30s # three reports

  - id: finding.diverged-crdt
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [diverged-crdt, stale-crdt]
    title: CRDT replicas have diverged
    brief: Replicas have seen the same updates, but have different states. Waiting will not help.
    check: Check that the merge is commutative, associative and idempotent, also for equal timestamps.
    next: Compare the software versions of {nodes}, and test the merge with updates in another order.
    sentence: "The replicas have different states after the same updates, {crdt.version}: {sides}."
    evidence:
      - {span: crdt.status, unique: crdt.state.hash, per: crdt.version, group: crdt.key}
