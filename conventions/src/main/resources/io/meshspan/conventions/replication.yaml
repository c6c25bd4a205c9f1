# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.replication
    type: attribute_group
    display_name: Partition replication
    stability: development
    brief: >-
      Replication of partitioned data: from a leader to an in-sync set, as in Apache Kafka, or
      without leaders, as in Apache Cassandra.
    note: >-
      With leaders, each partition has a leader and followers. The in-sync set (ISR) holds the
      replicas that keep up with the leader. A record is committed once all of them have it, so the
      slowest one decides. Without leaders, the nodes form a ring: any node sends a request to the
      replicas of its key, and waits for enough of them.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    attributes:
      - id: replication.offset.first
        type: int
        brief: Offset of the first record of the batch.
        unit: "{record}"
        min: 0
        examples: [4100]
        java: firstOffset
        stability: development
      - id: replication.offset.last
        type: int
        brief: Offset of the last record of the batch.
        unit: "{record}"
        min: 0
        examples: [4182]
        java: lastOffset
        stability: development
      - id: replication.leader.epoch
        type: int
        brief: The partition's leader epoch. It increases with each change of its leader.
        unit: "{epoch}"
        min: 0
        examples: [4]
        stability: development
      - id: replication.role
        type:
          members:
            - id: leader
              value: leader
              brief: Takes the partition's writes.
              stability: development
            - id: follower
              value: follower
              brief: Fetches from the leader.
              stability: development
        brief: Role of this broker for the partition.
        examples: [leader]
        java_enum: ReplicaRole
        stability: development
      - id: replication.trigger
        type:
          members:
            - id: probe
              value: probe
              brief: It is one of a few a second that are traced, however long they take.
              stability: development
            - id: slow
              value: slow
              brief: It took long.
              stability: development
        brief: Why the operation was recorded. Only probes are a fair sample.
        examples: [probe]
        stability: development
      - id: replication.outcome
        type:
          members:
            - id: completed
              value: completed
              brief: The replicas have the batch.
              stability: development
            - id: overdue
              value: overdue
              brief: The batch was still waiting after five seconds.
              stability: development
            - id: abandoned
              value: abandoned
              brief: >-
                The wait ended early: the leader changed, or the follower left the in-sync set.
              stability: development
        brief: How the wait for a batch ended.
        examples: [completed]
        outcome: true
        java_enum: WaitOutcome
        stability: development
      - id: replication.follower.id
        type: string
        strict: keep
        brief: ID of the broker that follows.
        examples: [kafka-2]
        stability: development
      - id: replication.follower.in_sync
        type: boolean
        brief: Whether the follower was in the in-sync set, so that the commit waited for it.
        examples: [true]
        stability: development
      - id: replication.leader.id
        type: string
        strict: keep
        brief: ID of the broker that leads.
        examples: [kafka-1]
        stability: development
      - id: replication.previous_leader.id
        type: string
        strict: keep
        brief: ID of the broker that led before.
        note: Absent if the partitions are new or had no leader.
        examples: [kafka-3]
        stability: development
      - id: replication.in_sync.change
        type:
          members:
            - id: removed
              value: removed
              brief: The follower left the set, and is still a replica.
              stability: development
            - id: added
              value: added
              brief: The follower has caught up, and joined the set.
              stability: development
            - id: reassigned
              value: reassigned
              brief: The follower is no longer a replica.
              stability: development
        brief: How the in-sync set changed.
        examples: [added, removed]
        java_enum: InSyncChange
        stability: development
      - id: replication.broker.id
        type: string
        strict: keep
        brief: ID of a broker.
        examples: [kafka-2]
        stability: development
      - id: replication.broker.state
        type:
          members:
            - id: active
              value: active
              brief: The broker may lead and be in sync.
              stability: development
            - id: shutting_down
              value: shutting_down
              brief: The broker has announced that it stops, and hands over its partitions.
              stability: development
            - id: stopped
              value: stopped
              brief: The broker is fenced after it announced that it stops.
              stability: development
            - id: starting
              value: starting
              brief: The broker has registered, and is fenced until it has caught up.
              stability: development
            - id: fenced
              value: fenced
              brief: >-
                The controller has missed the broker's heartbeats, and has taken its partitions
                away.
              stability: development
            - id: unregistered
              value: unregistered
              brief: The broker was removed from the cluster.
              stability: development
            - id: missing
              value: missing
              brief: >-
                The broker has replicas, but the cluster does not list it. A watcher reports this
                unless the broker may be restarting.
              stability: development
        brief: State of the broker, as the controllers have committed it.
        examples: [active, fenced]
        stability: development
      - id: replication.partitions.count
        type: int
        brief: Number of partitions that changed alike.
        unit: "{partition}"
        min: 1
        examples: [334]
        java: partitionCount
        stability: development
      - id: replication.partitions.names
        type: "string[]"
        strict: partition
        brief: Up to 16 of the partitions, each as topic, hyphen and ID.
        examples:
          - [orders-0, orders-3]
        java: partitionNames
        stability: development
      - id: replication.partitions.leading
        type: int
        brief: Number of partitions that this broker leads.
        unit: "{partition}"
        min: 0
        examples: [334]
        java: leading
        stability: development
      - id: replication.partitions.following
        type: int
        brief: Number of partitions that this broker follows.
        unit: "{partition}"
        min: 0
        examples: [666]
        java: following
        stability: development
      - id: replication.partitions.under_replicated
        type: int
        brief: >-
          Number of partitions that this broker leads, and that have a replica outside the in-sync
          set.
        note: Replicas that a reassignment is adding do not count.
        unit: "{partition}"
        min: 0
        examples: [0, 2]
        java: underReplicated
        stability: development
      - id: replication.partitions.below_minimum
        type: int
        brief: >-
          Number of partitions that this broker leads, and whose in-sync set is too small to commit.
        unit: "{partition}"
        min: 0
        examples: [0]
        java: belowMinimum
        stability: development
      - id: replication.partitions.stalled
        type: int
        brief: >-
          Number of partitions that this broker leads, in which a record has waited for its commit
          for two seconds or more.
        unit: "{partition}"
        min: 0
        examples: [0]
        java: stalled
        stability: development
      - id: replication.partitions.offline
        type: int
        brief: Number of partitions of the whole cluster that have no leader.
        unit: "{partition}"
        min: 0
        examples: [0]
        java: offline
        stability: development
      - id: replication.under_replicated.names
        type: "string[]"
        strict: partition
        brief: Up to 16 of the under-replicated partitions.
        examples:
          - [orders-0]
        java: underReplicatedNames
        stability: development
      - id: replication.stalled.names
        type: "string[]"
        strict: partition
        brief: Up to 16 of the stalled partitions.
        examples:
          - [orders-0]
        java: stalledNames
        stability: development
      - id: replication.offline.names
        type: "string[]"
        strict: partition
        brief: Up to 16 of the offline partitions.
        examples:
          - [orders-0]
        java: offlineNames
        stability: development
      - id: replication.out_of_sync.brokers
        type: "string[]"
        strict: keep
        brief: IDs of the brokers that the in-sync sets of this leader lack.
        examples:
          - [kafka-2]
        java: outOfSyncBrokers
        stability: development
      - id: replication.stalled.brokers
        type: "string[]"
        strict: keep
        brief: IDs of the in-sync followers that the stalled partitions wait for.
        examples:
          - [kafka-2]
        java: waitingFor
        stability: development
      - id: replication.stalled.time
        type: double
        brief: How long the oldest record of a stalled partition has waited.
        unit: s
        min: 0
        examples: [12.5]
        java: stalledTime
        stability: development
      - id: replication.disk.operation
        type:
          members:
            - id: append
              value: append
              brief: Writing a batch to a partition's log.
              stability: development
            - id: read
              value: read
              brief: Reading a partition's log for a fetch.
              stability: development
            - id: flush
              value: flush
              brief: Forcing a segment of a log to disk.
              stability: development
        brief: What the broker did with a log.
        examples: [append]
        stability: development
      - id: replication.batches.rejected
        type: int
        brief: How many batches were rejected.
        unit: "{batch}"
        min: 0
        examples: [3]
        java: rejectedBatches
        stability: development
      - id: replication.batch.size
        type: int
        brief: Size of the latest rejected batch, as the client sent it.
        unit: By
        min: 0
        examples: [2097152]
        java: batchSize
        stability: development
      - id: replication.batch.limit
        type: int
        brief: Size of the largest batch that the topic accepts.
        unit: By
        min: 0
        examples: [1048588]
        java: batchLimit
        stability: development
      - id: replication.cleaner.dead_threads
        type: int
        brief: How many of the log cleaner's threads have died.
        unit: "{thread}"
        min: 0
        examples: [0, 1]
        java: deadThreads
        stability: development
      - id: replication.partitions.uncleanable
        type: int
        brief: How many partitions the log cleaner has given up after an error.
        unit: "{partition}"
        min: 0
        examples: [0, 2]
        java: uncleanable
        stability: development
      - id: replication.uncleanable.names
        type: string[]
        strict: partition
        brief: The first few of the partitions that the log cleaner has given up.
        examples: [[accounts-0, accounts-3]]
        java: uncleanableNames
        stability: development
      - id: replication.node.state
        type:
          members:
            - id: joining
              value: joining
              brief: The node starts, or receives its share of the data.
              stability: development
            - id: normal
              value: normal
              brief: The node serves its share of the data.
              stability: development
            - id: leaving
              value: leaving
              brief: The node hands its data over to others.
              stability: development
            - id: left
              value: left
              brief: The node is no longer a member.
              stability: development
            - id: stopped
              value: stopped
              brief: The node has announced a stop, but its process still runs.
              stability: development
        brief: State of this node in its ring.
        examples: [normal]
        java: nodeState
        java_enum: RingState
        stability: development
      - id: replication.node.address
        type: string
        strict: keep
        brief: Address at which peers reach this node. It may change while the node's ID stays.
        examples: ["10.0.3.17:7000"]
        java: address
        stability: development
      - id: replication.datacenter
        type: string
        strict: keep
        brief: Name of this node's data centre.
        examples: [eu-west]
        java: datacenter
        stability: development
      - id: replication.rack
        type: string
        strict: keep
        brief: Name of this node's rack within its data centre.
        examples: [rack1]
        java: rack
        stability: development
      - id: replication.schema.version
        type: string
        strict: code
        brief: Version of this node's schema. Nodes with equal schemas have equal versions.
        examples: [5e0c7a1b]
        java: schemaVersion
        stability: development
      - id: replication.peers.count
        type: int
        brief: Number of other members that this node knows, in any state.
        unit: "{node}"
        min: 0
        examples: [2]
        java: peerCount
        stability: development
      - id: replication.peers.down
        type: "string[]"
        strict: keep
        brief: IDs of the peers that this node's failure detector has marked down.
        examples: [[cassandra-3f9a12bc]]
        java: downPeers
        stability: development
      - id: replication.peers.stopped
        type: "string[]"
        strict: keep
        brief: IDs of the peers that have announced a stop.
        examples: [[cassandra-3f9a12bc]]
        java: stoppedPeers
        stability: development
      - id: replication.peers.silent
        type: "string[]"
        strict: keep
        brief: IDs of the peers that are marked up, but do not answer this node.
        examples: [[cassandra-3f9a12bc]]
        java: silentPeers
        stability: development
      - id: replication.peers.wait
        type: double
        brief: >-
          The lower median of `replication.peer.wait` over the peers that answer, in this node's
          data centre.
        unit: s
        min: 0
        examples: [0.002]
        java: usualWait
        stability: development
      - id: replication.unavailable.keyspaces
        type: "string[]"
        strict: hash
        brief: Up to 16 keyspaces with data for which this node cannot reach a quorum of replicas.
        note: If a keyspace has replicas for each data centre, only those in this node's count.
        examples: [[shop]]
        java: unavailableKeyspaces
        stability: development
      - id: replication.compactions.directories
        type: "string[]"
        strict: hash
        brief: The node's directories, as in `mesh.disk.directory`. Reported every few seconds.
        examples: [[/var/lib/store/data]]
        java: compactionDirectories
        stability: development
      - id: replication.compactions.reclaimable
        type: "int[]"
        brief: >-
          For each of these directories, the bytes of its file system that running compactions have
          written, and will free when they end. It is 0 if their remaining output does not fit.
        examples: [[64000000]]
        java: reclaimableBytes
        stability: development
      - id: replication.requests.failed
        type: int
        brief: How many of the clients' requests timed out or found too few replicas.
        unit: "{request}"
        min: 0
        examples: [0]
        java: failedRequests
        stability: development
      - id: replication.writes.dropped
        type: int
        brief: How many writes this node discarded because they had waited too long.
        unit: "{write}"
        min: 0
        examples: [0]
        java: droppedWrites
        stability: development
      - id: replication.writes.blocked
        type: int
        brief: Number of writes that wait for the commit log.
        unit: "{write}"
        min: 0
        examples: [0]
        java: blockedWrites
        stability: development
      - id: replication.log.sync_time
        type: double
        brief: Duration of the longest sync of the commit log, including one that has not ended.
        unit: s
        min: 0
        examples: [0.004]
        java: syncTime
        stability: development
      - id: replication.peer.id
        type: string
        strict: keep
        brief: ID of another node of the ring.
        examples: [cassandra-3f9a12bc]
        java: peerId
        stability: development
      - id: replication.peer.wait
        type: double
        brief: Age of this node's oldest read or write that the peer has not answered.
        unit: s
        min: 0
        examples: [0.002]
        java: peerWait
        stability: development
      - id: replication.peer.pending
        type: int
        brief: Number of this node's reads and writes that the peer has not answered.
        unit: "{request}"
        min: 0
        examples: [1]
        java: pendingRequests
        stability: development
      - id: replication.peer.timeouts
        type: int
        brief: How many of this node's requests to the peer timed out.
        unit: "{request}"
        min: 0
        examples: [0]
        java: timeouts
        stability: development
      - id: replication.peer.clock_lead
        type: double
        brief: >-
          The peer's clock is at least this far ahead: its message arrived this long before its
          timestamp.
        unit: s
        min: 0
        examples: [4.5]
        java: clockLead
        stability: development
      - id: replication.hints.created
        type: int
        brief: >-
          How many hints this node stored for the peer. A hint is a write that the peer missed, kept
          for later delivery.
        unit: "{hint}"
        min: 0
        examples: [0]
        java: createdHints
        stability: development
      - id: replication.hints.age
        type: double
        brief: For how long the peer has been missing the writes that this node keeps for it.
        unit: s
        min: 0
        examples: [95.0]
        java: hintAge
        stability: development
      - id: replication.hints.window
        type: double
        brief: The age after which this node stores no more hints for the peer.
        unit: s
        min: 0
        examples: [10800.0]
        java: hintWindow
        stability: development
      - id: replication.table.name
        type: string
        strict: hash
        brief: Name of a table, as keyspace, dot and table.
        examples: [shop.orders]
        java: table
        stability: development
      - id: replication.tombstones.reads
        type: int
        brief: How many reads scanned more tombstones, which mark deleted data, than the limit.
        unit: "{request}"
        min: 0
        examples: [8]
        java: tombstoneReads
        stability: development
      - id: replication.tombstones.limit
        type: int
        brief: Number of tombstones in one read above which the node warns.
        unit: "{tombstone}"
        min: 0
        examples: [1000]
        java: tombstoneLimit
        stability: development
      - id: replication.tombstones.aborted
        type: int
        brief: How many of the reads over too many tombstones the node aborted.
        unit: "{request}"
        min: 0
        examples: [2]
        java: abortedReads
        stability: development
      - id: replication.hot.token
        type: string
        strict: hash
        brief: Token of the table's busiest partition. A token is the hash of a key.
        examples: ["-4069959284402364209"]
        java: hotToken
        stability: development
      - id: replication.hot.rate
        type: double
        brief: Reads and writes a second of the busiest partition on this node, from a sample.
        unit: "{request}/s"
        min: 0
        examples: [950.0]
        java: hotRate
        stability: development
      - id: replication.requests.rate
        type: double
        brief: Reads and writes a second of all partitions on this node, from a sample.
        unit: "{request}/s"
        min: 0
        examples: [1400.0]
        java: requestRate
        stability: development
      - id: replication.large.size
        type: int
        brief: >-
          Size of the table's largest partition in one file, before compression. It may be an
          estimate.
        unit: By
        min: 0
        examples: [268435456]
        java: largeSize
        stability: development
      - id: replication.large.token
        type: string
        strict: hash
        brief: Token of the table's largest partition, if it is known.
        examples: ["7297452126230313552"]
        java: largeToken
        stability: development
      - id: replication.compactions.pending
        type: int
        brief: Estimated number of compactions that the table needs.
        unit: "{compaction}"
        min: 0
        examples: [2]
        java: pendingCompactions
        stability: development

  - id: span.replication.commit
    type: span
    java: commit
    span_kind: internal
    stability: development
    brief: >-
      A batch at its leader, from its append until all in-sync replicas have it. A producer with
      `acks=all` waits this long.
    note: >-
      Its children are the leader's `replication.append`, and a `replication.fetch` for each
      follower.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    attributes:
      - ref: messaging.destination.name
        requirement_level: required
      - ref: messaging.destination.partition.id
        requirement_level: required
      - ref: replication.offset.first
        requirement_level: recommended
      - ref: replication.offset.last
        requirement_level: recommended
      - ref: replication.leader.epoch
        requirement_level: recommended
      - ref: replication.trigger
        requirement_level: recommended
      - ref: replication.outcome
        requirement_level: recommended

  - id: span.replication.append
    type: span
    java: append
    span_kind: internal
    stability: development
    brief: Append of a batch to the log of one replica.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    links: At a follower, an alias of the leader's `replication.fetch`.
    attributes:
      - ref: messaging.destination.name
        requirement_level: required
      - ref: messaging.destination.partition.id
        requirement_level: required
      - ref: replication.role
        requirement_level: required
      - ref: replication.offset.first
        requirement_level: recommended
      - ref: replication.offset.last
        requirement_level: recommended

  - id: span.replication.fetch
    type: span
    java: fetch
    span_kind: internal
    stability: development
    brief: >-
      One follower's copy of a batch, as the leader sees it: from the end of its own append until
      the follower fetches beyond the batch.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    links: The declaration of the alias that the follower's append refers to.
    attributes:
      - ref: messaging.destination.name
        requirement_level: required
      - ref: messaging.destination.partition.id
        requirement_level: required
      - ref: replication.follower.id
        requirement_level: required
      - ref: replication.follower.in_sync
        requirement_level: recommended
      - ref: replication.offset.last
        requirement_level: recommended
      - ref: replication.outcome
        requirement_level: recommended

  - id: span.replication.slow_io
    type: span
    java: slowIo
    span_kind: internal
    stability: development
    brief: An operation on a partition's log that took 100 ms or more.
    note: Of each kind of operation, a broker records the four slowest of a second.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    attributes:
      - ref: replication.disk.operation
        requirement_level: required
      - ref: messaging.destination.name
        requirement_level: recommended
      - ref: messaging.destination.partition.id
        requirement_level: recommended

  - id: span.replication.in_sync_change
    type: span
    java: inSyncChange
    span_kind: internal
    stability: development
    brief: A follower left or joined the in-sync sets of partitions that this broker leads.
    note: One span sums up equal changes. The state is the follower's.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    attributes:
      - ref: replication.follower.id
        requirement_level: required
      - ref: replication.in_sync.change
        requirement_level: required
      - ref: replication.partitions.count
        requirement_level: required
      - ref: replication.partitions.names
        requirement_level: recommended
      - ref: replication.leader.id
        requirement_level: recommended
      - ref: replication.broker.state
        requirement_level: recommended

  - id: span.replication.leader_change
    type: span
    java: leaderChange
    span_kind: internal
    stability: development
    brief: This broker became the leader of partitions.
    note: One span sums up equal changes.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    attributes:
      - ref: replication.leader.id
        requirement_level: required
      - ref: replication.partitions.count
        requirement_level: required
      - ref: replication.previous_leader.id
        requirement_level: recommended
      - ref: replication.partitions.names
        requirement_level: recommended

  - id: span.replication.broker_change
    type: span
    java: brokerChange
    span_kind: internal
    stability: development
    brief: A broker's state in the cluster changed. Each node that learns of it reports it.
    note: >-
      A node repeats the state `fenced` every ten seconds, so that a restarted backend learns it.
    source: >-
      Apache Kafka, KIP-631: The Quorum-based Kafka Controller
    attributes:
      - ref: replication.broker.id
        requirement_level: required
      - ref: replication.broker.state
        requirement_level: required

  - id: span.replication.status
    type: span
    java: status
    span_kind: internal
    stability: development
    brief: The state of a broker's partitions, reported once a second.
    note: It has no duration.
    source: Wang et al., Building a Replicated Logging System with Apache Kafka, VLDB 2015
    attributes:
      - ref: replication.partitions.leading
        requirement_level: required
      - ref: replication.partitions.following
        requirement_level: required
      - ref: replication.broker.state
        requirement_level: recommended
      - ref: replication.partitions.under_replicated
        requirement_level: recommended
      - ref: replication.partitions.below_minimum
        requirement_level: recommended
      - ref: replication.partitions.stalled
        requirement_level: recommended
      - ref: replication.partitions.offline
        requirement_level: recommended
      - ref: replication.under_replicated.names
        requirement_level: opt_in
      - ref: replication.stalled.names
        requirement_level: opt_in
      - ref: replication.offline.names
        requirement_level: opt_in
      - ref: replication.out_of_sync.brokers
        requirement_level: opt_in
      - ref: replication.stalled.brokers
        requirement_level: opt_in
      - ref: replication.stalled.time
        requirement_level: opt_in

  - id: span.replication.oversized_batch
    type: span
    java: oversizedBatch
    span_kind: internal
    stability: development
    brief: A leader rejected a client's batches because they are too large.
    note: >-
      One span sums up some seconds. Batches that the client splits and then sends successfully do
      not count.
    source: Apache Kafka documentation, Topic Configs
    attributes:
      - ref: messaging.destination.name
        requirement_level: required
      - ref: replication.batches.rejected
        requirement_level: required
      - ref: replication.batch.size
        requirement_level: required
      - ref: replication.batch.limit
        requirement_level: required
      - ref: mesh.client.id
        requirement_level: recommended
      - ref: mesh.client.user
        requirement_level: recommended
      - ref: mesh.client.address
        requirement_level: recommended

  - id: span.replication.cleaner_status
    type: span
    java: cleanerStatus
    span_kind: internal
    stability: development
    brief: The state of a broker's log cleaner, which compacts partitions.
    note: Reported every five seconds; it may be left out while both counts are 0.
    source: Apache Kafka documentation, Log Compaction
    attributes:
      - ref: replication.cleaner.dead_threads
        requirement_level: required
      - ref: replication.partitions.uncleanable
        requirement_level: required
      - ref: replication.uncleanable.names
        requirement_level: opt_in

  - id: span.replication.ring_status
    type: span
    java: ringStatus
    span_kind: internal
    stability: development
    brief: >-
      A node's state in a cluster without leaders, and its opinion of its peers. Reported once a
      second.
    note: It has no duration. Counts cover the time since the previous status.
    source: >-
      DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007
    attributes:
      - ref: replication.node.state
        requirement_level: required
      - ref: replication.datacenter
        requirement_level: required
      - ref: replication.rack
        requirement_level: required
      - ref: replication.node.address
        requirement_level: recommended
      - ref: replication.schema.version
        requirement_level: recommended
      - ref: replication.peers.count
        requirement_level: recommended
      - ref: replication.peers.wait
        requirement_level: recommended
      - ref: replication.requests.failed
        requirement_level: recommended
      - ref: replication.writes.dropped
        requirement_level: recommended
      - ref: replication.writes.blocked
        requirement_level: recommended
      - ref: replication.log.sync_time
        requirement_level: recommended
      - ref: replication.peers.down
        requirement_level: opt_in
      - ref: replication.peers.stopped
        requirement_level: opt_in
      - ref: replication.peers.silent
        requirement_level: opt_in
      - ref: replication.unavailable.keyspaces
        requirement_level: opt_in
      - ref: replication.compactions.directories
        requirement_level: opt_in
      - ref: replication.compactions.reclaimable
        requirement_level: opt_in

  - id: span.replication.peer_status
    type: span
    java: peerStatus
    span_kind: internal
    stability: development
    brief: What a node waits for from one peer, and what it keeps for that peer.
    note: >-
      A node reports at most four peers a second, and only those with a long wait, timeouts, hints
      or a clock that is ahead. Waits are reported only within a data centre. Counts cover the time
      since the peer's previous status.
    source: >-
      DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007
    attributes:
      - ref: replication.peer.id
        requirement_level: required
      - ref: replication.peer.wait
        requirement_level: recommended
      - ref: replication.peer.pending
        requirement_level: recommended
      - ref: replication.peer.timeouts
        requirement_level: recommended
      - ref: replication.hints.created
        requirement_level: recommended
      - ref: replication.hints.age
        requirement_level: opt_in
      - ref: replication.hints.window
        requirement_level: opt_in
      - ref: replication.peer.clock_lead
        requirement_level: opt_in

  - id: span.replication.table_status
    type: span
    java: tableStatus
    span_kind: internal
    stability: development
    brief: What makes a table expensive on one node.
    note: >-
      A node reports at most eight tables every two seconds, and leaves out healthy ones. Counts
      cover the time since the table's previous status. Keys are never recorded.
    source: >-
      DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007
    attributes:
      - ref: replication.table.name
        requirement_level: required
      - ref: replication.compactions.pending
        requirement_level: recommended
      - ref: replication.tombstones.reads
        requirement_level: opt_in
      - ref: replication.tombstones.limit
        requirement_level: opt_in
      - ref: replication.tombstones.aborted
        requirement_level: opt_in
      - ref: replication.hot.token
        requirement_level: opt_in
      - ref: replication.hot.rate
        requirement_level: opt_in
      - ref: replication.requests.rate
        requirement_level: opt_in
      - ref: replication.large.size
        requirement_level: opt_in
      - ref: replication.large.token
        requirement_level: opt_in

  - id: finding.fenced-broker
    type: finding
    stability: development
    role: fault
    severity: warning
    causes: [under-replication]
    follows: [downtime, isolation, no-consensus]
    lag: 15
    title: Broker fenced
    brief: >-
      The controller has missed a broker's heartbeats, or a watcher sees that a broker with replicas
      is missing. The broker did not announce a shutdown.
    note: >-
      It is a hint for a broker without the agent that no traced partition misses. A watcher waits
      30 s if it did not see how the broker left, and `--restart-time` after a graceful shutdown. It
      is resolved when the broker is active again, and closes without data if the broker is
      unregistered.
    check: Check that the broker is up and can reach the active controller, and look for GC pauses.
    next: Check that {subject} is up and can reach the active controller.
    evidence:
      - {span: replication.broker_change}
    for: 2s # a broker that leads nothing is fenced when it stops, before its announcement arrives

  - id: finding.stalled-partitions
    type: finding
    stability: development
    role: harm
    severity: critical
    causes: [under-replication]
    follows: [downtime, isolation, no-consensus, latency, under-replication]
    explains: [fenced-broker]
    lag: 15 # a quorum that returns first drops the restarted brokers from the in-sync sets
    title: Partition writes stalled
    brief: >-
      Records have waited five seconds for an in-sync follower, or too few replicas are in sync.
      Producers with acks=all wait or fail.
    note: >-
      Names the leader if several followers lag behind it, or its disk is slow. Otherwise it names
      the follower, which may be wrong if only one pair lags.
    check: Check the named broker's disk, network and request threads.
    next: >-
      Check the disk, network and request handlers of {subject}. Do not restart other brokers until
      it recovers.
    evidence:
      - {span: replication.status}
    for: 2s

  - id: finding.offline-partitions
    type: finding
    stability: development
    role: harm
    severity: critical
    causes: [errors]
    follows: [downtime, isolation, no-consensus, under-replication]
    lag: 15
    title: Partitions offline
    brief: Partitions have had no leader for five seconds.
    note: >-
      Each broker's metadata may be stale, so the count is the median among the brokers that are not
      fenced.
    check: >-
      Start a broker that was an in-sync replica of these partitions. An unclean leader election
      loses records.
    next: Start a broker of {cluster} that was last in sync for the offline partitions.
    evidence:
      - {span: replication.status}
    for: 5s

  - id: finding.out-of-sync
    type: finding
    stability: development
    role: harm
    severity: warning
    causes: [errors]
    follows: [downtime, isolation, no-consensus, latency, under-replication]
    explains: [flapping-in-sync]
    lag: 15
    title: Under-replicated partitions
    brief: >-
      Partitions are under-replicated because of one broker: a lagging follower, or a leader that is
      too slow for its followers.
    note: >-
      After a restart or an attach, a broker gets 30 minutes to catch up, and more while it rejoins
      an ISR every 10 minutes. A watcher needs 15 s for a running follower.
    check: >-
      Check the named broker's disk and network. Do not restart another broker until it has caught
      up.
    next: >-
      Check the disk and network of {subject}. Do not restart other brokers until all replicas are
      in sync.
    evidence:
      - {span: replication.in_sync_change}
      - {span: replication.status}

  - id: finding.flapping-in-sync
    type: finding
    stability: development
    role: harm
    severity: warning
    follows: [downtime, isolation, no-consensus, latency, pressure, under-replication]
    lag: 15
    title: In-sync replicas flapping
    brief: One broker has caused replicas to drop out of sync three times in ten minutes.
    check: Look for repeated GC pauses, an overloaded disk or a bad link on the named broker.
    next: >-
      Check {subject} for GC pauses, disk stalls and packet loss at the times when replicas dropped
      out.
    evidence:
      - {span: replication.in_sync_change}
    threshold: 3
    threshold_of: removals in ten minutes

  - id: finding.oversized-batch
    type: finding
    stability: development
    role: load
    severity: critical
    explains: [degraded-server]
    title: Record batches too large
    brief: A client's record batches have been rejected as too large for 30 seconds.
    note: >-
      A batch that the producer splits counts only if the partition then accepts nothing from that
      client for 10 s.
    check: >-
      Raise the topic's size limit, or make the client's records or batches smaller. The rejected
      records are not stored.
    next: >-
      Make {subject} send smaller records or batches, or raise the topic's size limit. Then resend
      the rejected records.
    about: [mesh.client.id, mesh.client.user, mesh.client.address]
    about_type: client
    evidence:
      - span: replication.oversized_batch
        and: {attribute: replication.batch.size, of: replication.batch.limit, above: 100%}
        sentence: >-
          Topic {messaging.destination.name} rejects batches from {subject} (user {mesh.client.user},
          address {mesh.client.address}): {replication.batch.size:number} bytes exceed its limit of
          {replication.batch.limit:number}.
      - span: replication.oversized_batch
        sentence: >-
          Topic {messaging.destination.name} rejects batches from {subject} (user {mesh.client.user},
          address {mesh.client.address}): in the topic's compression they exceed
          {replication.batch.limit:number} bytes.
    for: 30s
    reports: 3
    spacing: 4s
    gap: 5m

  - id: finding.dead-cleaner
    type: finding
    stability: development
    role: fault
    severity: warning
    title: Log cleaner failed
    brief: >-
      A broker's log cleaner thread has died, or has marked partitions as uncleanable. Compacted
      logs then keep growing.
    check: >-
      The broker's node page shows the cleaner's error. Fix its cause, such as a corrupt segment,
      then restart the broker.
    next: >-
      Read the log cleaner's error on {subject}, and fix its cause before you restart the broker.
    evidence:
      - span: replication.cleaner_status
        attribute: replication.cleaner.dead_threads
        at_least: 1
        sentence: >-
          The log cleaner of {subject} has lost {replication.cleaner.dead_threads} of its threads to
          an error.
      - span: replication.cleaner_status
        attribute: replication.partitions.uncleanable
        at_least: 1
        sentence: >-
          After an error, {subject} no longer compacts {replication.partitions.uncleanable:number} of
          its partitions ({replication.uncleanable.names of replication.partitions.uncleanable}).
    for: 18s # a partition that is deleted during its compaction may count as uncleanable for 15 s
    reports: 3
    spacing: 4s
    gap: 12s

  - id: finding.flapping-node
    type: finding
    stability: development
    role: harm
    severity: warning
    follows: [downtime, isolation, pressure]
    lag: 15
    title: Node flapping
    brief: Most peers have marked a running node down three times in ten minutes.
    check: Look for long GC pauses, an overloaded host or packet loss on the named node.
    next: Check {subject} for GC pauses, CPU starvation and packet loss.
    evidence:
      - {span: mesh.node_discovery}
    threshold: 3
    threshold_of: times down in ten minutes

  - id: finding.lost-quorum
    type: finding
    stability: development
    role: harm
    severity: critical
    causes: [errors]
    follows: [downtime, isolation]
    builds_up: true
    title: Quorum lost
    brief: >-
      For five seconds, most nodes of a data center have reached too few replicas for some token
      ranges. Requests that need a quorum fail.
    check: Bring one of the named nodes back. Do not stop another node until then.
    next: Bring back the unreachable replicas of {subject}. Do not stop another node until then.
    evidence:
      - {span: replication.ring_status}
    for: 5s

  - id: finding.expiring-hints
    type: finding
    stability: development
    role: harm
    severity: warning
    follows: [downtime, isolation, latency]
    builds_up: true
    lag: 15
    title: Hint window expiring
    brief: A node has missed writes for two thirds of the hinted handoff window.
    check: >-
      Bring the node back before the window ends. If it is too late, repair the node once it is
      back.
    next: >-
      Bring {subject} back before the hint window ends. If it has ended, repair the node once it is
      up.
    evidence:
      - {span: replication.peer_status}

  - id: finding.schema-disagreement
    type: finding
    stability: development
    role: fault
    severity: warning
    lag: 15
    title: Schema disagreement
    brief: A node's schema version has differed from the majority's for a minute.
    check: Make no further schema changes. Check the errors on the node page, and restart the node.
    next: Hold all schema changes. Check the log of {subject} for errors, then restart it.
    evidence:
      - {span: replication.ring_status}
    for: 1m

  - id: finding.tombstone-reads
    type: finding
    stability: development
    role: load
    severity: warning
    causes: [latency]
    precision: 30
    title: Tombstone-heavy reads
    brief: >-
      Reads of a table keep scanning many tombstones. It is a hint unless they are aborted, or a
      node has 20 of them a minute.
    check: >-
      The named nodes log the query. Make it skip the deleted range, or compact the table.
      Queue-like tables and null inserts are common causes.
    next: Find the query on {subject} in the log of {node}, and make it skip the deleted range.
    about: replication.table.name
    about_type: table
    evidence:
      - span: replication.table_status
        attribute: replication.tombstones.reads
        at_least: 1
        and: {attribute: replication.tombstones.aborted, above: 0}
        urgent: true
        sentence: Reads of {subject} scan so many tombstones that they are aborted, on {node}.
      - span: replication.table_status
        attribute: replication.tombstones.reads
        at_least: 1
        sentence: >-
          Reads of {subject} scan more than {replication.tombstones.limit:number|the limit of}
          tombstones each, on {nodes}.
    per_node: true
    reports: 3
    gap: 5m # the query may be a job that runs only now and then
    keep: 10s
    hint_for: 30s
    per_minute: 20 # fewer reads cost a node little, as long as they succeed

  - id: finding.hot-partition
    type: finding
    stability: development
    role: load
    severity: warning
    causes: [latency]
    precision: 30
    title: Hot partition
    brief: One partition gets at least 50 requests/s, and a third of all requests, on a node.
    check: Look up the key by its token. Cache its reads, or spread it over several partitions.
    next: Look up the hot key of {subject} by its token, and find the client that requests it.
    about: replication.table.name
    about_type: table
    sentence: >-
      One partition of {subject} (token {replication.hot.token}) gets about
      {replication.hot.rate:number} requests/s,
      {replication.hot.rate of replication.requests.rate} of all on {node}.
    evidence:
      - span: replication.table_status
        attribute: replication.hot.rate
        at_least: 50
        # The share is of the whole node, because a small table may have only one partition.
        unless: {attribute: replication.requests.rate, of: replication.hot.rate, above: 3}
    same: replication.hot.token
    reports: 3
    gap: 10s
    keep: 10s
    hint_for: 30s
    confidence: likely

  - id: finding.large-partition
    type: finding
    stability: development
    role: load
    severity: warning
    title: Large partition
    brief: A partition is larger than 100 MiB, which makes reads, compactions and repairs expensive.
    check: Look up the key by its token. Split the partition, for example by time.
    next: >-
      Look up the partition key of {subject} by its token, and plan to split the partition, for
      example by time.
    about: replication.table.name
    about_type: table
    sentence: >-
      One partition of {subject} (token {replication.large.token}) has at least
      {replication.large.size:MiB} MiB, on {node}.
    evidence:
      - {span: replication.table_status, attribute: replication.large.size, above: 100MiB}
    per_node: true
    keep: 1m

  - id: finding.compaction-backlog
    type: finding
    stability: development
    role: fault
    severity: warning
    title: Compaction backlog
    brief: >-
      A table has had at least 20 pending compactions on a node for a minute, and the number is not
      falling.
    check: Check the compaction throughput limit, the number of compaction threads, and the disk.
    next: Check the compaction throughput limit on {node}, and raise it if the disk has headroom.
    about: replication.table.name
    about_type: table
    sentence: >-
      {subject} has {replication.compactions.pending:number} pending compactions on {node};
      {lasted} earlier it had {first:number}.
    evidence:
      - {span: replication.table_status, attribute: replication.compactions.pending, at_least: 20}
    rising: true
    for: 1m
    gap: 1m
    keep: 1m
    hint_for: 15m # a repair or a bulk load leaves a backlog for some minutes
    confidence: likely
