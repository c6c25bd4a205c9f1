# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.raft
    type: attribute_group
    display_name: Raft consensus
    stability: development
    brief: Log replication and leader election by the Raft consensus algorithm.
    note: >-
      Spans that replicate and commit an entry link to the write that created it: on the leader and
      on followers, after a failover and on replay. The link is an alias that each server computes
      from the entry's identity, or a trace context that the application stored in the entry.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014
    attributes:
      - id: raft.term
        type: int
        brief: Term number. It increases with every election and is the cluster's logical clock.
        note: Each term has at most one leader (Raft §5.1).
        unit: "{term}"
        min: 0
        examples: [1, 7]
        stability: development
      - id: raft.candidate.id
        type: string
        strict: keep
        brief: ID of the server that stands for election.
        examples: [node-2]
        stability: development
      - id: raft.votes.received
        type: int
        brief: Number of votes for the candidate in this term, including its own.
        unit: "{vote}"
        min: 0
        examples: [3]
        stability: development
      - id: raft.election.outcome
        type:
          members:
            - id: won
              value: won
              brief: The candidate received the votes of a majority and leads the term.
              stability: development
            - id: lost
              value: lost
              brief: Another server became leader, or a higher term was seen.
              stability: development
            - id: timed_out
              value: timed_out
              brief: >-
                The election timeout passed without a winner; the next election has a higher term.
              stability: development
            - id: joined
              value: joined
              brief: >-
                The server follows the leader that it chose with the others, or that it found. Only
                in Zab, where every server without a leader stands for election.
              stability: development
        brief: Outcome of the election for this candidate.
        examples: [won]
        outcome: true
        stability: development
      - id: raft.pre_vote.outcome
        type:
          members:
            - id: passed
              value: passed
              brief: A majority would vote for the server, so it starts an election.
              stability: development
            - id: rejected
              value: rejected
              brief: >-
                No majority, and a server refused: it has a leader, a higher term or a newer log.
              stability: development
            - id: unanswered
              value: unanswered
              brief: No majority, and no server refused. Too few servers answered.
              stability: development
        brief: Outcome of the pre-vote.
        examples: [passed, unanswered]
        outcome: true
        stability: development
      - id: raft.follower.id
        type: string
        strict: keep
        brief: ID of the server that receives the entries.
        examples: [node-4]
        stability: development
      - id: raft.entries.count
        type: int
        brief: Number of log entries replicated or committed together.
        note: >-
          Never 0: heartbeats (AppendEntries without entries) are a metric, not spans.
        unit: "{entry}"
        min: 1
        examples: [1, 64]
        stability: development
      - id: raft.entries.replayed
        type: int
        brief: Number of entries that were already in the server's log when it started.
        note: After a restart, a server without a snapshot applies its log again.
        unit: "{entry}"
        min: 1
        examples: [64]
        stability: development
      - id: raft.log.index
        type: int
        brief: Index of the last log entry that was sent or written.
        unit: "{entry}"
        min: 0
        examples: [4182]
        stability: development
      - id: raft.replication.outcome
        type:
          members:
            - id: matched
              value: matched
              brief: The follower's log matched at the previous entry, and it appended the entries.
              stability: development
            - id: rejected
              value: rejected
              brief: The follower's log differs at the previous entry, or it knows a higher term.
              stability: development
            - id: unreachable
              value: unreachable
              brief: The follower did not answer in time; the leader retries.
              stability: development
        brief: Outcome of the replication to this follower.
        examples: [matched]
        outcome: true
        stability: development
      - id: raft.commit.index
        type: int
        brief: >-
          Highest log index that is known to be on a majority of servers; all entries up to it are
          final.
        unit: "{entry}"
        min: 0
        examples: [4180]
        stability: development
      - id: raft.role
        type:
          members:
            - id: leader
              value: leader
              brief: Accepts requests and replicates its log.
              stability: development
            - id: follower
              value: follower
              brief: Answers the leader and applies committed entries.
              stability: development
            - id: candidate
              value: candidate
              brief: Has no leader, and asks for votes.
              stability: development
            - id: observer
              value: observer
              brief: Copies the log, but does not vote.
              stability: development
        brief: Role of the server that reports the span.
        examples: [leader]
        java_enum: RaftRole
        stability: development
      - id: raft.group.id
        type: string
        strict: keep
        brief: ID of the Raft group. A server can be a member of several.
        note: For Apache Ratis, the group's UUID.
        examples: [ledger, 02511d47-d67c-49a3-9011-abb3109a44c1]
        stability: development
      - id: raft.vote.peer
        type: string
        strict: keep
        brief: ID of the server that answered the vote request.
        examples: [node-3]
        stability: development
      - id: raft.vote.granted
        type: boolean
        brief: Whether the server voted for the candidate.
        examples: [true]
        stability: development
      - id: raft.log.flush_time
        type: double
        brief: Duration of a recent flush of this server's log to disk.
        note: A sample, so not every commit has it.
        unit: s
        min: 0
        examples: [0.004]
        stability: development
      - id: raft.protocol
        type:
          protocols_of_systems: true
        brief: The group's protocol, if it is not Raft itself.
        note: >-
          Do not set it in your own Raft. With it, the diagnosis relies on `raft.status`, and ignores
          failed elections and slow or unreachable followers.
        examples: [kraft]
        java_enum: RaftProtocol
        stability: development
      - id: raft.leader.id
        type: string
        strict: keep
        brief: ID of the leader that this server follows, or its own if it leads.
        examples: [kafka-1]
        stability: development
      - id: raft.voters
        type: "string[]"
        strict: keep
        brief: IDs of the servers that vote. More than half of them are a majority.
        examples:
          - [kafka-1, kafka-2, kafka-3]
        stability: development
      - id: raft.state.hash
        type: string
        strict: hash
        brief: Hash of the state machine after it has applied the entry at `raft.commit.index`.
        note: >-
          Equal states must have equal hashes on every server and in every version. If it is
          expensive, set it only at some indexes, the same on every server.
        examples: [9f86d081]
        java: stateHash
        stability: development
      - id: raft.commit.wait_time
        type: double
        brief: How long the leader's oldest entry that is not committed has waited.
        note: Absent below one second.
        unit: s
        min: 0
        examples: [7.5]
        stability: development
      - id: raft.catch_up.mode
        type:
          members:
            - id: entries
              value: entries
              brief: The leader sends the entries that the server lacks.
              stability: development
            - id: snapshot
              value: snapshot
              brief: The leader sends a snapshot of the whole state.
              stability: development
            - id: truncation
              value: truncation
              brief: The server first drops entries that the leader does not have.
              stability: development
        brief: How a server catches up.
        examples: [snapshot]
        stability: development
      - id: raft.sessions.count
        type: int
        brief: Number of client sessions.
        unit: "{session}"
        min: 1
        examples: [12]
        stability: development

  - id: span.raft.log_replicate
    type: span
    java: logReplication
    span_kind: [client, server]
    stability: development
    brief: >-
      Replication of log entries to one follower (AppendEntries): CLIENT at the leader, SERVER at
      the follower.
    note: Heartbeats carry no entries and are a metric, not spans.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, §5.3
    attributes:
      - ref: raft.follower.id
        requirement_level: required
      - ref: raft.entries.count
        requirement_level: recommended
      - ref: raft.term
        requirement_level: recommended
      - ref: raft.log.index
        requirement_level: recommended
      - ref: raft.replication.outcome
        requirement_level: recommended
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in

  - id: span.raft.leader_election
    type: span
    java: leaderElection
    span_kind: internal
    stability: development
    brief: >-
      One candidacy for a term: from the vote requests to a majority, another leader, or a timeout.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, §5.2
    attributes:
      - ref: raft.term
        requirement_level: required
      - ref: raft.candidate.id
        requirement_level: required
      - ref: raft.votes.received
        requirement_level: recommended
      - ref: raft.election.outcome
        requirement_level: recommended
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in
    events: [raft.vote]

  - id: span.raft.pre_vote
    type: span
    java: preVote
    span_kind: internal
    stability: development
    brief: >-
      A server that has lost its leader asks whether a majority would elect it. The term does not
      change.
    note: A group without a majority has failed pre-votes and no elections.
    source: "Ongaro, Consensus: Bridging Theory and Practice, 2014, §9.6"
    attributes:
      - ref: raft.term
        requirement_level: required
      - ref: raft.candidate.id
        requirement_level: required
      - ref: raft.votes.received
        requirement_level: recommended
      - ref: raft.pre_vote.outcome
        requirement_level: recommended
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in
    events: [raft.vote]

  - id: span.raft.vote_decision
    type: span
    java: voteDecision
    span_kind: internal
    stability: development
    brief: A server grants or refuses its vote to a candidate (RequestVote).
    note: >-
      `mesh.node.id` is the voter, and `raft.term` is the term of the request. Record a granted vote
      once it is stored, also a candidate's vote for itself. Do not record answers to pre-votes,
      since a server may grant several in one term.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, §5.2
    attributes:
      - ref: mesh.node.id
        requirement_level: required
      - ref: raft.term
        requirement_level: required
      - ref: raft.candidate.id
        requirement_level: required
      - ref: raft.vote.granted
        requirement_level: required
      - ref: raft.group.id
        requirement_level: recommended

  - id: span.raft.write
    type: span
    java: write
    span_kind: internal
    stability: development
    brief: A client's write to the log, from its first attempt to the reply.
    note: It is part of the request's trace, and leads to the entry's replication and commits.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, §8
    links: The declaration of the entry's alias.
    attributes:
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.log.index
        requirement_level: recommended

  - id: span.raft.commit
    type: span
    java: commitEntries
    span_kind: internal
    stability: development
    brief: >-
      Commit of log entries that a majority of servers has, and their application to the state
      machine.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, §5.3 and §5.4.2
    links: The writes of the entries; a batch has many.
    attributes:
      - ref: raft.entries.count
        requirement_level: required
      - ref: raft.commit.index
        requirement_level: required
      - ref: raft.term
        requirement_level: recommended
      - ref: raft.role
        requirement_level: recommended
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.entries.replayed
        requirement_level: opt_in
      - ref: raft.log.flush_time
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in
      - ref: raft.state.hash
        requirement_level: opt_in

  - id: span.raft.status
    type: span
    java: status
    span_kind: internal
    stability: development
    brief: A server's view of its group, reported once a second and at each change.
    note: It has no duration. Without `raft.leader.id` the server knows no leader.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, §5.1
    attributes:
      - ref: raft.term
        requirement_level: required
      - ref: raft.role
        requirement_level: required
      - ref: raft.leader.id
        requirement_level: recommended
      - ref: raft.voters
        requirement_level: recommended
      - ref: raft.commit.index
        requirement_level: recommended
      - ref: raft.commit.wait_time
        requirement_level: opt_in
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in
      - ref: mesh.member.id
        requirement_level: opt_in

  - id: span.raft.log_flush
    type: span
    java: logFlush
    span_kind: internal
    stability: development
    brief: Flush of a server's log to disk.
    note: The longest flush of each second is recorded.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, figure 2
    attributes:
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in

  - id: span.raft.catch_up
    type: span
    java: catchUp
    span_kind: internal
    stability: development
    brief: >-
      A server that has joined a leader, or has fallen far behind, gets the state that it lacks.
    source: >-
      Ongaro & Ousterhout, In Search of an Understandable Consensus Algorithm (extended version),
      2014, §7
    attributes:
      - ref: raft.follower.id
        requirement_level: required
      - ref: raft.catch_up.mode
        requirement_level: recommended
      - ref: raft.leader.id
        requirement_level: recommended
      - ref: raft.term
        requirement_level: recommended
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in

  - id: span.raft.session_expiry
    type: span
    java: sessionExpiry
    span_kind: internal
    stability: development
    brief: Client sessions have expired, since the group did not hear from them in time.
    note: The leader records it once the expiry is committed. One span sums up to a second.
    source: >-
      Ongaro, Consensus: Bridging Theory and Practice, 2014, §6.3
    attributes:
      - ref: raft.sessions.count
        requirement_level: required
      - ref: raft.group.id
        requirement_level: recommended
      - ref: raft.protocol
        requirement_level: opt_in

  - id: event.raft.vote
    type: event
    name: raft.vote
    stability: development
    brief: Answer of a server to the candidate's vote request.
    note: Present only if the individual votes are known.
    attributes:
      - ref: raft.vote.peer
        requirement_level: recommended
      - ref: raft.vote.granted
        requirement_level: recommended
      - ref: raft.term
        requirement_level: recommended

  - id: metric.raft.term
    type: metric
    metric_name: raft.term
    instrument: gauge
    unit: "{term}"
    stability: development
    brief: Latest term that this server reported.
    from:
      spans: [raft.leader_election, raft.commit]
      attribute: raft.term

  - id: metric.raft.commit.index
    type: metric
    metric_name: raft.commit.index
    instrument: gauge
    unit: "{entry}"
    stability: development
    brief: Highest log index that this server knows to be committed.
    from:
      spans: [raft.commit]
      attribute: raft.commit.index

  - id: metric.raft.elections
    type: metric
    metric_name: raft.elections
    instrument: counter
    unit: "{election}"
    stability: development
    brief: Completed elections, by outcome.
    counts: raft.leader_election

  - id: finding.slow-follower
    type: finding
    stability: development
    role: fault
    severity: warning
    causes: [latency]
    follows: [downtime, pressure]
    rests_on: durations
    title: Slow Raft log writes
    brief: >-
      A follower or leader persists the Raft log much more slowly than its peers and its baseline.
    note: >-
      Several writes in a row must take twice as long as the baseline and as the peers, plus 50 ms.
    check: Check the latency of its disk, and what else writes to it.
    next: Check disk latency on {subject}, and what else writes to that disk.
    sentence: >-
      {subject} writes the Raft log slowly: {value} per entry, its peers {others}.
    evidence:
      - {span: raft.log_replicate, span_kind: server, slow: duration}
      - {span: raft.commit, slow: raft.log.flush_time}

  - id: finding.split-vote
    type: finding
    stability: development
    role: harm
    severity: critical
    causes: [no-consensus]
    follows: [downtime, isolation]
    rests_on: timeouts
    title: Leader elections failing
    brief: Leader elections keep failing, so the group has no leader.
    note: >-
      Needs 3 failed candidacies in rising terms, without a commit. One isolated server also loses
      elections, so there must be a sign that the others have no leader either.
    check: >-
      Check that a quorum of servers is up and connected, and that election timeouts exceed the
      round-trip time.
    next: Check that a majority of the voters in {cluster} are up and can reach each other.
    evidence:
      - {span: raft.leader_election}

  - id: finding.no-leader
    type: finding
    stability: development
    role: harm
    severity: critical
    causes: [no-consensus]
    follows: [downtime, isolation, no-consensus]
    explains: [no-leader]
    rests_on: timeouts
    title: No leader
    brief: >-
      A consensus group has had no leader or no quorum for several seconds, so it accepts no writes.
    note: >-
      The default is 5 s (`no-leader-for`). If most voters have no agent, no node may have heard a
      leader for 10 s.
    check: Start or reconnect the missing servers; a quorum needs more than half of the group.
    next: Start or reconnect the missing voters of {cluster} until a majority is up.
    evidence:
      - {span: raft.pre_vote}

  - id: finding.unstable-leader
    type: finding
    stability: development
    role: harm
    severity: warning
    causes: [no-consensus]
    follows: [downtime, isolation, no-consensus, latency]
    rests_on: timeouts
    title: Leader flapping
    brief: >-
      A consensus group has elected four or more leaders in three minutes, though the old ones were
      up.
    check: >-
      Look for a bad link, a slow disk or GC pauses on the deposed leaders, and check that the
      election timeout exceeds them.
    next: Check the deposed leaders of {cluster} for GC pauses, slow disks and packet loss.
    evidence:
      - {span: raft.leader_election}
    threshold: 4
    threshold_of: elections in three minutes

  - id: finding.lost-leader
    type: finding
    stability: development
    role: harm
    severity: warning
    follows: [downtime, isolation, no-consensus]
    explains: [fenced-broker, expired-sessions]
    lag: 5
    rests_on: timeouts
    title: Contact with leader lost
    brief: >-
      A server is up, but has had no leader for ten seconds, though the rest of the group may have
      one.
    check: >-
      Check its connection to the leader, and the log messages on its node page. Its clients get
      stale data or no response.
    next: Test connectivity from {subject} to the quorum leader, and read its log.
    evidence:
      - {span: raft.status}

  - id: finding.double-vote
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [two-leaders] # it follows no crash, since a correct server keeps its vote
    title: Two votes in one term
    brief: A server has voted for two candidates in one term, so both may be elected.
    note: >-
      It is reported 10 s after the second vote. A vote counts across the server's restart, if
      another server kept running. A restart of all servers counts as a new group.
    check: >-
      Check that the server flushes its term and vote to disk before it answers, and reads both at
      its start. Check whether its data directory was wiped or restored.
    next: >-
      Check whether {nodes} restarted between the votes, and whether it flushes a vote to disk
      before it answers.
    sentence: "{nodes} has voted for more than one candidate in term {raft.term}: {sides}."
    evidence:
      - span: raft.vote_decision
        unique: raft.candidate.id
        per: [raft.term, mesh.node.id]
        group: raft.group.id
        attribute: raft.vote.granted
        is: true

  - id: finding.two-leaders
    type: finding
    stability: development
    role: fault
    severity: critical
    follows: [downtime, isolation]
    explains: [stale-leader, term-regression]
    title: Two leaders in one term
    brief: Two servers have led the same term, which Raft rules out. Their logs may diverge.
    note: >-
      It is a hint until each leader has said so twice, because a single reading may be torn. The
      servers' lists of voters must show that they belong to one group.
    check: >-
      Compare the servers' lists of voters, and look for a server that has lost its data directory.
    next: >-
      Stop writes to {cluster}, and back up the data of {nodes}. Then compare their lists of voters.
    sentence: "Term {raft.term} has more than one leader: {sides}."
    evidence:
      - span: raft.status
        unique: raft.leader.id
        per: raft.term
        group: raft.group.id
        members: raft.voters
        attribute: raft.role
        is: leader
    reports: 2

  - id: finding.stale-leader
    type: finding
    stability: development
    role: harm
    severity: critical
    confidence: very_likely
    causes: [no-consensus, errors]
    follows: [downtime, isolation, no-consensus, latency]
    explains: [stale-leader]
    precision: 20 # the others elect a new leader only after a timeout
    title: Stale or second leader
    brief: The servers of a consensus group have named different leaders for ten seconds.
    note: >-
      Leaders of different terms may overlap briefly. One that stays is cut off, hangs, or has
      another list of voters, and may serve stale reads. Servers that have never listed each other
      are [treated with caution](rule-format.md#two-clusters-with-one-name).
    check: >-
      Check the smaller side: its connections, its disk, its stuck threads and its list of voters.
    next: >-
      Test connectivity between {nodes}, and compare their lists of voters. Keep clients away from
      the side with the lower term.
    sentence: "The servers disagree on their leader: {sides}."
    evidence:
      - {span: raft.status, converges: raft.leader.id, group: raft.group.id, members: raft.voters}
    same: raft.term
    for: 10s # in a healthy election, leaders overlap for about a second
    gap: 5s # a leader that wakes from a longer pause has had no time to step down

  - id: finding.term-regression
    type: finding
    stability: development
    role: fault
    severity: warning
    follows: [crash, downtime]
    explains: [term-regression, double-vote]
    precision: 30
    title: Term went back
    brief: >-
      A server reports a lower term than before. It has lost its durable state, and may vote twice.
    note: >-
      A restart of all servers with empty data counts as a new group, and is not reported.
    check: >-
      Check whether its data directory was wiped, restored from a backup, or not mounted.
    next: >-
      Check the data directory of {subject}. Restart no other server until it has caught up.
    sentence: "The term of {subject} went back from {peak} to {raft.term} (group {raft.group.id})."
    evidence:
      - span: raft.status
        never_decreases: raft.term
        group: raft.group.id
        members: raft.voters
        durable: true
        unless: {attribute: raft.role, is: observer}

  - id: finding.diverged-replica
    type: finding
    stability: development
    role: fault
    severity: critical
    title: Replicas have diverged
    brief: Servers have applied the same log, but have different states.
    check: >-
      Look for a state machine that reads a clock, a random number or an unordered collection, and
      compare the servers' versions.
    next: >-
      Keep clients away from the smaller side. Back up its data, then rebuild it from a snapshot.
    sentence: "The servers have different states at index {raft.commit.index}: {sides}."
    evidence:
      - {span: raft.commit, unique: raft.state.hash, per: raft.commit.index, group: raft.group.id}

  - id: finding.stalled-log
    type: finding
    stability: development
    role: harm
    severity: critical
    causes: [no-consensus]
    follows: [downtime, isolation, no-consensus]
    rests_on: timeouts
    title: Commits stalled
    brief: A leader has proposed entries, and has committed none of them for five seconds.
    check: Check the followers' disks and links, and the stuck threads on the leader's node page.
    next: Check disk latency on the followers in {cluster}, and their connections to the leader.
    evidence:
      - {span: raft.status}

  - id: finding.expired-sessions
    type: finding
    stability: development
    role: harm
    severity: critical
    follows: [downtime, isolation, no-consensus]
    lag: 30
    title: Sessions expired
    brief: >-
      Ten or more client sessions have expired within 30 seconds, or any did after a server fault.
    check: >-
      Their locks and ephemeral nodes are gone. If the servers were healthy, check the clients for
      GC pauses and network problems.
    next: >-
      Check that the clients of {cluster} have reconnected, and have recreated their locks and
      ephemeral nodes.
    evidence:
      - {span: raft.session_expiry}
    threshold: 10 # clients crash, so a few sessions expire in any cluster
    threshold_of: sessions in half a minute

  - id: finding.slow-disk
    type: finding
    stability: development
    role: fault
    severity: warning
    causes: [disconnect, isolation, latency]
    rests_on: durations
    title: Slow disk
    brief: >-
      A server's flushes, appends or reads have been slow for several seconds, or keep stalling.
    note: >-
      A read is slow from 500 ms, and a flush must also take five times its baseline. Slowness must
      last 4 s, or 20 s if most peers are slow too. Three operations of 1 s within 5 minutes also
      count, as does one of 5 s. A commit log's sync that delays no write is a hint, unless it takes
      30 s or repeats within 3 minutes. After you accept slow flushes, twice their duration alerts
      again; the level is kept for 22 days.
    check: Check the latency of its disk, the file system's journal, and what else uses the disk.
    next: Check disk latency and utilization on {subject}, and what else uses that disk.
    evidence:
      - {span: raft.log_flush}
      - {span: replication.slow_io}
    threshold: 100ms
    threshold_of: the time of a flush or an append
