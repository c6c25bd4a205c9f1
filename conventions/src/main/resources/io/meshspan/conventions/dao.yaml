# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.dao
    type: attribute_group
    display_name: DAO governance
    stability: development
    brief: Proposals that a community votes on and that a contract executes.
    note: >-
      A proposal lasts for days and spans many traces. Search by dao.proposal.id to find them all.
      Spans of kind CLIENT describe what a client learns from the results of its transactions.
    source: >-
      OpenZeppelin Governor (IGovernor); votes: ERC-5805; clock: ERC-6372
    attributes:
      - id: dao.id
        type: string
        strict: hash
        brief: Name or address of the DAO. Set it if a cluster serves several.
        examples: [treasury]
        java: daoId
        stability: development
      - id: dao.transaction.id
        type: string
        strict: hash
        brief: ID of the transaction that executes the proposal. It is the same on all nodes.
        examples: [5c504ed4]
        java: transactionId
        stability: development
      - id: dao.proposal.id
        type: string
        strict: code
        brief: >-
          ID of the proposal. For a Governor, the hash of its calls as a decimal number of up to 256
          bits.
        examples: ["87312098460183923648573019283746501928374650192837465019283746501", p-42]
        stability: development
      - id: dao.proposal.type
        type: string
        strict: code
        brief: Kind of decision, as the community names it; unknown if the source does not say.
        examples: [setting_change, treasury_transfer, membership]
        stability: development
      - id: dao.proposal.change
        type: string
        strict: drop
        brief: What the proposal changes, such as its calls with their arguments.
        examples: ["setRttLimitMicros(60000)"]
        stability: development
      - id: dao.proposer
        type: string
        strict: hash
        brief: Account that created the proposal.
        examples: ["0x70997970C51812dc3A010C7d01b50e0d17dc79C8"]
        sensitive: true
        stability: development
      - id: dao.voter
        type: string
        strict: hash
        brief: Account that votes.
        examples: ["0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC"]
        sensitive: true
        stability: development
      - id: dao.vote.choice
        type:
          members:
            - id: for
              value: for
              brief: In favour of the proposal (1 in Governor's simple counting).
              stability: development
            - id: against
              value: against
              brief: Against the proposal (0 in Governor's simple counting).
              stability: development
            - id: abstain
              value: abstain
              brief: Neither, but counts towards the quorum (2 in Governor's simple counting).
              stability: development
        brief: Choice of the voter.
        examples: [for]
        stability: development
      - id: dao.vote.weight
        type: double
        brief: Voting power of the voter at the proposal's snapshot.
        note: >-
          In whole votes: the decimals of the voting token are applied.
        unit: "{vote}"
        min: 0
        examples: [1, 250.5]
        stability: development
      - id: dao.vote.raw_weight
        type: double
        brief: >-
          Voting power in the token's smallest unit, for a client that does not know its decimals.
        min: 0
        examples: [250500000]
        java: rawWeight
        stability: development
      - id: dao.votes.needed
        type: double
        brief: Number of votes needed for a quorum, at the proposal's snapshot.
        note: >-
          In whole votes: the decimals of the voting token are applied.
        unit: "{vote}"
        min: 0
        examples: [400]
        stability: development
      - id: dao.votes.received
        type: double
        brief: Number of votes that count towards the quorum so far.
        note: In whole votes. Governor's simple counting includes votes in favour and abstentions.
        unit: "{vote}"
        min: 0
        examples: [417.5]
        stability: development
      - id: dao.quorum.reached
        type: boolean
        brief: Whether the proposal received the votes needed for a quorum.
        examples: [true]
        stability: development
      - id: dao.proposal.outcome
        type:
          members:
            - id: executed
              value: executed
              brief: The proposal succeeded, and all its calls were executed.
              stability: development
            - id: defeated
              value: defeated
              brief: The proposal had no quorum or no majority.
              stability: development
            - id: expired
              value: expired
              brief: The proposal succeeded but was not executed in time.
              stability: development
            - id: failed
              value: failed
              brief: The proposal succeeded, but one of its calls reverted.
              stability: development
        brief: Outcome of the proposal.
        examples: [executed]
        outcome: true
        stability: development
      - id: dao.proposal.state
        type:
          members:
            - id: pending
              value: pending
              brief: Created; voting has not begun.
              stability: development
            - id: active
              value: active
              brief: Open for votes.
              stability: development
            - id: canceled
              value: canceled
              brief: Withdrawn before its execution.
              stability: development
            - id: defeated
              value: defeated
              brief: Voting ended without a quorum or a majority.
              stability: development
            - id: succeeded
              value: succeeded
              brief: Voting ended in favour; waits for its execution.
              stability: development
            - id: queued
              value: queued
              brief: Succeeded; waits for the end of the timelock.
              stability: development
            - id: expired
              value: expired
              brief: Succeeded, but was not executed in time.
              stability: development
            - id: executed
              value: executed
              brief: All its calls were executed.
              stability: development
        brief: State of the proposal.
        note: The values of ProposalState in IGovernor.
        examples: [active]
        stability: development

  - id: span.dao.proposal_create
    type: span
    java: proposalCreation
    span_kind: [internal, client]
    stability: development
    brief: >-
      Creation of a proposal: a description and the calls to execute if it succeeds.
    source: OpenZeppelin Governor, propose
    attributes:
      - ref: dao.proposal.id
        requirement_level: required
      - ref: dao.proposal.type
        requirement_level: required
      - ref: dao.proposer
        requirement_level: recommended
      - ref: dao.id
        requirement_level: opt_in

  - id: span.dao.vote_cast
    type: span
    java: voteCasting
    span_kind: [internal, client]
    stability: development
    brief: Vote on a proposal, with the voting power at the proposal's snapshot.
    source: >-
      OpenZeppelin Governor, castVote; weight: ERC-5805 getPastVotes
    links: The span that created the proposal.
    attributes:
      - ref: dao.proposal.id
        requirement_level: required
      - ref: dao.voter
        requirement_level: required
      - ref: dao.vote.choice
        requirement_level: required
      - ref: dao.vote.weight
        requirement_level: recommended
      - ref: dao.vote.raw_weight
        requirement_level: opt_in
      - ref: dao.id
        requirement_level: opt_in

  - id: span.dao.quorum_check
    type: span
    java: quorumCheck
    span_kind: internal
    stability: development
    brief: Comparison of the votes that a proposal received with its quorum.
    source: OpenZeppelin Governor, quorum and proposalVotes
    links: The span that created the proposal.
    attributes:
      - ref: dao.proposal.id
        requirement_level: required
      - ref: dao.votes.needed
        requirement_level: required
      - ref: dao.votes.received
        requirement_level: required
      - ref: dao.quorum.reached
        requirement_level: recommended
      - ref: dao.id
        requirement_level: opt_in

  - id: span.dao.proposal_execute
    type: span
    java: proposalExecution
    span_kind: [internal, client]
    stability: development
    brief: >-
      Execution of a successful proposal: either all of its calls or none.
    source: OpenZeppelin Governor, execute
    links: The span that created the proposal.
    attributes:
      - ref: dao.proposal.id
        requirement_level: required
      - ref: dao.proposal.change
        requirement_level: recommended
      - ref: dao.proposal.outcome
        requirement_level: recommended
      - ref: dao.id
        requirement_level: opt_in
      - ref: dao.transaction.id
        requirement_level: opt_in

  - id: metric.dao.proposals
    type: metric
    metric_name: dao.proposals
    instrument: gauge
    unit: "{proposal}"
    stability: development
    brief: Number of proposals in a state.
    recorded: true
    value_type: int
    attributes:
      - ref: dao.proposal.state
        requirement_level: required

  - id: finding.missed-quorum
    type: finding
    stability: development
    role: harm
    severity: critical
    follows: [downtime, isolation, no-consensus]
    lag: 60
    builds_up: true
    title: Vote missed quorum
    brief: A vote ended without reaching quorum.
    check: Find out which members did not vote.
    next: List the members of {cluster} that did not vote, and check that they are up.
    sentence: >-
      A vote missed its quorum: {dao.votes.received} of {dao.votes.needed} votes.
    evidence:
      - {span: dao.quorum_check, attribute: dao.quorum.reached, is: "false", about: mesh}

  - id: finding.defeated-proposal
    type: finding
    stability: development
    role: fault
    severity: warning
    explains: [revert]
    title: Defeated proposal not executable
    brief: A client tries to execute a proposal that had no quorum or no majority.
    check: Compare the proposal's votes with the quorum. Tokens count only once they are delegated.
    next: Stop {subject} from retrying the proposal, and compare its votes with the quorum.
    sentence: >-
      {subject} cannot execute a proposal that missed its quorum or a majority: {dao.proposal.id}.
    evidence:
      - {span: dao.proposal_execute, span_kind: client, attribute: dao.proposal.outcome, is: defeated}

  - id: finding.conflicting-execution
    type: finding
    stability: development
    role: fault
    severity: critical
    confidence: very_likely
    title: Conflicting executions of a proposal
    brief: A proposal was executed by two transactions, or has ended with different outcomes.
    note: Failed attempts do not count, nor what clients report.
    check: Check that an execution closes the proposal before it makes its calls.
    next: Pause the DAO if you can, and check whether the proposal's calls took effect twice.
    evidence:
      - span: dao.proposal_execute
        span_kind: internal
        unique: dao.transaction.id
        per: dao.proposal.id
        group: dao.id
        attribute: dao.proposal.outcome
        is: executed
        sentence: "Proposal {dao.proposal.id} was executed by more than one transaction: {sides}."
      - span: dao.proposal_execute
        span_kind: internal
        unique: dao.proposal.outcome
        per: dao.proposal.id
        group: dao.id
        unless: {attribute: dao.proposal.outcome, is: failed}
        sentence: "Proposal {dao.proposal.id} has more than one outcome: {sides}."
