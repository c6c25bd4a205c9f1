groups:
  - id: registry.paxos
    type: attribute_group
    display_name: Paxos
    brief: Single-decree Paxos, with one instance for each slot.
    source: Lamport, Paxos Made Simple, 2001
    attributes:
      - {id: paxos.slot, type: int, min: 0, brief: The instance that chooses one value., examples: [12]}
      - {id: paxos.ballot, type: int, min: 1, brief: The number of the proposal., examples: [4]}
      - {id: paxos.rounds, type: int, min: 1, unit: "{round}", brief: The ballots that the proposer tried., examples: [1]}
      - {id: paxos.value, type: string, sensitive: true, brief: The chosen or accepted value., examples: [order-12]}
      - id: paxos.proposal.outcome
        brief: How the proposal ended.
        outcome: true
        type:
          members:
            - {id: chosen, brief: The proposer's value was chosen.}
            - {id: adopted, brief: An earlier proposal's value was chosen.}
            - {id: no_quorum, error: true, brief: No majority accepted any of the ballots.}
      - id: paxos.vote
        brief: The acceptor's answer.
        outcome: true
        type:
          members:
            - {id: granted, brief: It has promised or accepted the ballot.}
            - {id: preempted, brief: It has promised a higher ballot.}
            - {id: storage_error, error: true, brief: It could not write to its log.}

  - id: span.paxos.propose
    type: span
    span_kind: internal
    brief: A proposer tries ballots until a value is chosen.
    attributes:
      - {ref: paxos.slot, requirement_level: required}
      - {ref: paxos.rounds}
      - {ref: paxos.value}
      - {ref: paxos.proposal.outcome}

  - id: span.paxos.prepare
    type: span
    span_kind: server
    brief: In phase 1, an acceptor promises to ignore lower ballots.
    attributes: &vote
      - {ref: paxos.slot, requirement_level: required}
      - {ref: paxos.ballot, requirement_level: required}
      - {ref: paxos.vote}
      - {ref: paxos.value} # in phase 1, the one that it has accepted before
      - {ref: exception.type} # built in

  - id: span.paxos.accept
    type: span
    span_kind: server
    brief: In phase 2, an acceptor accepts a value.
    attributes: *vote

  - id: metric.paxos.rounds
    type: metric
    instrument: histogram
    unit: "{round}"
    buckets: [1, 2, 3]
    brief: Ballots per proposal.
    from: {spans: [paxos.propose], attribute: paxos.rounds}

  - id: finding.paxos-storage-error
    type: finding
    title: Acceptor cannot write
    brief: An acceptor cannot store its promises, so it does not vote.
    check: Check the disk of the acceptor's log.
    sentence: "{subject} cannot write its log ({exception.type})."
    explains: [paxos-no-quorum]
    evidence:
      - {span: paxos.prepare, attribute: paxos.vote, is: storage_error}
      - {span: paxos.accept, attribute: paxos.vote, is: storage_error}
    reports: 3

  - id: finding.paxos-no-quorum
    type: finding
    title: No quorum
    brief: Proposals fail, because no majority of the acceptors votes.
    check: Check that a majority of the acceptors is up and can write.
    sentence: "No value has been chosen for slot {paxos.slot}."
    severity: critical
    role: harm
    about: mesh
    follows: [downtime, isolation]
    evidence:
      - {span: paxos.propose, attribute: paxos.proposal.outcome, is: no_quorum}
    reports: 3

  - id: finding.paxos-two-values
    type: finding
    title: Two values chosen
    brief: Proposers have learned different values for one slot, which Paxos rules out.
    check: Check that each proposer adopts the accepted value with the highest ballot.
    sentence: "Slot {paxos.slot} has more than one value: {sides}."
    severity: critical
    evidence:
      - {span: paxos.propose, unique: paxos.value, per: paxos.slot}

view:
  - {title: "Time to decide, mean", span: paxos.propose, value: duration}
  - {title: "Rounds, max", span: paxos.propose, value: paxos.rounds, statistic: max}
  - {title: Failed proposals, span: paxos.propose, value: errors, by: [], findings: [paxos-no-quorum]}
