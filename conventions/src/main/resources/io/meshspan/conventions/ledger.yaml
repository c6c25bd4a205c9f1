# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.ledger
    type: attribute_group
    display_name: Distributed ledger
    stability: development
    brief: Transactions, blocks, Merkle proofs and state sync of a chain that every node can verify.
    attributes:
      - id: ledger.transaction.id
        type: string
        strict: hash
        brief: ID of the transaction, usually the hash of its content.
        examples: ["0x5c504ed432cb51138bcf09aa5e8a410dd4a1e204ef84bfed1be16dfba1b22060"]
        stability: development
      - id: ledger.transaction.type
        type: string
        strict: code
        brief: Type of the transaction, as the ledger names it.
        examples: [transfer, contract_call, setting_change]
        stability: development
      - id: ledger.transaction.size
        type: int
        brief: Size of the transaction as hashed and stored.
        unit: By
        min: 0
        examples: [184]
        stability: development
      - id: ledger.transaction.sender
        type: string
        strict: hash
        brief: Account that signed the transaction.
        examples: ["0x70997970C51812dc3A010C7d01b50e0d17dc79C8"]
        sensitive: true
        stability: development
      - id: ledger.transaction.replayed
        type: boolean
        brief: Whether the node executes an old transaction, to catch up after a start.
        examples: [true]
        stability: development
      - id: ledger.transaction.outcome
        type:
          members:
            - id: committed
              value: committed
              brief: The transaction is in a block, and its effects are in the state.
              stability: development
            - id: reverted
              value: reverted
              brief: >-
                The transaction is in a block, but its execution failed and its effects were undone.
              stability: development
            - id: rejected
              value: rejected
              brief: >-
                The transaction is in no block: it was malformed, wrongly signed, or invalid in the
                current state.
              stability: development
            - id: pending
              value: pending
              brief: The transaction was sent to a node, and is in no block yet.
              stability: development
            - id: replaced
              value: replaced
              brief: Another transaction with the same sender and nonce has taken its place.
              stability: development
        brief: Outcome of the transaction.
        examples: [committed]
        outcome: true
        stability: development
      - id: ledger.transaction.nonce
        type: int
        brief: >-
          Sequence number of the transaction in its account. A ledger commits them in this order,
          without gaps.
        min: 0
        examples: [7]
        java: nonce
        stability: development
      - id: ledger.transaction.fee
        type: double
        brief: >-
          The most that the sender offers for a unit of work, in the ledger's smallest unit. For
          Ethereum, wei per gas.
        min: 0
        examples: [2000000000]
        java: fee
        stability: development
      - id: ledger.transaction.age
        type: double
        brief: Time since the client sent the transaction.
        unit: s
        min: 0
        examples: [1.5]
        java: age
        stability: development
      - id: ledger.transaction.rejection
        type:
          members:
            - id: insufficient_funds
              value: insufficient_funds
              brief: The account cannot pay for the fee and the value.
              stability: development
            - id: nonce_in_use
              value: nonce_in_use
              brief: A pending or committed transaction has the same nonce.
              stability: development
            - id: nonce_too_high
              value: nonce_too_high
              brief: The node does not queue transactions behind a missing nonce.
              stability: development
            - id: fee_too_low
              value: fee_too_low
              brief: The fee is below the node's minimum.
              stability: development
            - id: gas_too_low
              value: gas_too_low
              brief: The gas limit does not cover the cost of the transaction before its execution.
              stability: development
            - id: other
              value: other
              brief: Any other reason.
              stability: development
        brief: Why the node rejected the transaction.
        examples: [insufficient_funds]
        java: rejection
        stability: development
      - id: ledger.chain.id
        type: string
        strict: code
        brief: ID of the chain. For Ethereum, the decimal number of EIP-155.
        examples: ["1"]
        stability: development
      - id: ledger.market.fee
        type: double
        brief: >-
          The latest fee that the client saw a node suggest or a transaction pay, in the unit of
          ledger.transaction.fee.
        min: 0
        examples: [1500000000]
        stability: development
      - id: ledger.nonce.threads
        type: int
        brief: >-
          For a nonce that is in use: how many threads of the client sent a transaction with it at
          about the same time.
        unit: "{thread}"
        min: 0
        examples: [4]
        stability: development
      - id: ledger.blocker.nonce
        type: int
        brief: The earlier nonce of the account that a pending transaction waits for.
        min: 0
        examples: [6]
        stability: development
      - id: ledger.blocker.id
        type: string
        strict: hash
        brief: ID of the transaction with that nonce. Absent if the client has sent none.
        examples: ["0x2f1c5c2b44f771e942a8506148e256f94f1a464babc938ae0690c6e34cd79190"]
        stability: development
      - id: ledger.blocker.fee
        type: double
        brief: The ledger.transaction.fee of that transaction.
        min: 0
        examples: [1]
        stability: development
      - id: ledger.blocker.rejection
        type: string
        strict: code
        brief: The ledger.transaction.rejection of that transaction, if the node rejected it.
        examples: [gas_too_low]
        stability: development
      - id: ledger.block.height
        type: int
        brief: Height of the block; the first block has height 0.
        unit: "{block}"
        min: 0
        examples: [0, 10482]
        stability: development
      - id: ledger.block.transactions
        type: int
        brief: Number of transactions in the block.
        unit: "{transaction}"
        min: 0
        examples: [17]
        stability: development
      - id: ledger.block.size
        type: int
        brief: Size of the block as stored, including header and transactions.
        unit: By
        min: 0
        examples: [8192]
        stability: development
      - id: ledger.block.hash
        type: string
        strict: code
        brief: Hash of the block header, in hexadecimal.
        examples: ["0x9b83c12c69edb74f6c8dd5d052765c1adf940e320bd1291696e6fa07829eee71"]
        stability: development
      - id: ledger.block.final
        type: boolean
        brief: Whether the protocol rules out that the block is ever replaced.
        examples: [true]
        java: blockFinal
        stability: development
      - id: ledger.merkle.leaf
        type: string
        strict: hash
        brief: Hash of the leaf that the proof is for, in hexadecimal.
        examples: ["0x3a6eb0790f39ac87c94f3856b2dd2c5d110e6811602261a9a923d3bb23adc8b7"]
        stability: development
      - id: ledger.merkle.depth
        type: int
        brief: >-
          Number of hashes in the proof: the levels between leaf and root.
        unit: "{level}"
        min: 0
        examples: [5]
        stability: development
      - id: ledger.merkle.valid
        type: boolean
        brief: Whether the proof leads from the leaf to the root in the block header.
        examples: [true]
        stability: development
      - id: ledger.sync.from_height
        type: int
        brief: Height of the first requested block.
        unit: "{block}"
        min: 0
        examples: [101]
        java: fromHeight
        stability: development
      - id: ledger.sync.to_height
        type: int
        brief: Height of the last requested block.
        unit: "{block}"
        min: 0
        examples: [164]
        java: toHeight
        stability: development
      - id: ledger.sync.blocks
        type: int
        brief: Number of blocks transferred.
        unit: "{block}"
        min: 0
        examples: [64]
        stability: development
      - id: ledger.sync.peer
        type: string
        strict: keep
        brief: ID of the node on the other side of the transfer.
        examples: [node-2]
        stability: development
      - id: ledger.sync.size
        type: int
        brief: Number of bytes transferred.
        unit: By
        min: 0
        examples: [524288]
        stability: development

  - id: span.ledger.transaction_commit
    type: span
    java: transactionCommit
    span_kind: internal
    stability: development
    brief: >-
      Commit of one transaction: validation, execution, and the update of the state.
    source: >-
      Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008, §2 (transactions)
    attributes:
      - ref: ledger.transaction.id
        requirement_level: required
      - ref: ledger.transaction.type
        requirement_level: required
      - ref: ledger.transaction.size
        requirement_level: recommended
      - ref: ledger.block.height
        requirement_level: recommended
      - ref: ledger.transaction.sender
        requirement_level: recommended
      - ref: ledger.transaction.replayed
        requirement_level: opt_in
      - ref: ledger.transaction.outcome
        requirement_level: recommended

  - id: span.ledger.transaction_submit
    type: span
    java: transactionSubmission
    span_kind: client
    stability: development
    brief: >-
      A client sends a transaction to a node. The outcome is pending if the node accepts it.
    source: Ethereum JSON-RPC specification, eth_sendRawTransaction
    attributes:
      - ref: ledger.transaction.id
        requirement_level: recommended
      - ref: ledger.transaction.sender
        requirement_level: recommended
      - ref: ledger.transaction.nonce
        requirement_level: recommended
      - ref: ledger.transaction.fee
        requirement_level: recommended
      - ref: ledger.market.fee
        requirement_level: recommended
      - ref: ledger.chain.id
        requirement_level: recommended
      - ref: ledger.transaction.outcome
        requirement_level: recommended
      - ref: ledger.transaction.rejection
        requirement_level: opt_in
      - ref: ledger.nonce.threads
        requirement_level: opt_in

  - id: span.ledger.receipt_poll
    type: span
    java: receiptPoll
    span_kind: client
    stability: development
    brief: >-
      A client asks a node for the receipt of a transaction that it has sent. The span is in the
      trace of the submission.
    source: Ethereum JSON-RPC specification, eth_getTransactionReceipt
    links: The submission of the transaction that blocks this one.
    attributes:
      - ref: ledger.transaction.id
        requirement_level: required
      - ref: ledger.transaction.sender
        requirement_level: recommended
      - ref: ledger.transaction.nonce
        requirement_level: recommended
      - ref: ledger.transaction.fee
        requirement_level: recommended
      - ref: ledger.market.fee
        requirement_level: recommended
      - ref: ledger.chain.id
        requirement_level: recommended
      - ref: ledger.transaction.age
        requirement_level: recommended
      - ref: ledger.transaction.outcome
        requirement_level: recommended
      - ref: ledger.block.height
        requirement_level: recommended
      - ref: ledger.blocker.nonce
        requirement_level: opt_in
      - ref: ledger.blocker.id
        requirement_level: opt_in
      - ref: ledger.blocker.fee
        requirement_level: opt_in
      - ref: ledger.blocker.rejection
        requirement_level: opt_in

  - id: span.ledger.block_create
    type: span
    java: blockCreation
    span_kind: internal
    stability: development
    brief: Creation of a block from ordered transactions and the hash of the previous block.
    source: >-
      Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008, §3 (timestamp server) and §7
      (Merkle root in the header)
    links: The spans of the transactions in the block.
    attributes:
      - ref: ledger.block.height
        requirement_level: required
      - ref: ledger.block.transactions
        requirement_level: recommended
      - ref: ledger.block.size
        requirement_level: recommended
      - ref: ledger.block.hash
        requirement_level: recommended
      - ref: ledger.block.final
        requirement_level: opt_in
      - ref: ledger.chain.id
        requirement_level: opt_in

  - id: span.ledger.status
    type: span
    java: ledgerStatus
    span_kind: internal
    stability: development
    brief: The newest block of a node's chain, reported about every five seconds.
    note: It has no duration. A new node starts to report once it has caught up.
    source: Ethereum Wire Protocol, Status message
    attributes:
      - ref: ledger.block.height
        requirement_level: required
      - ref: ledger.block.hash
        requirement_level: recommended
      - ref: ledger.chain.id
        requirement_level: recommended

  - id: span.ledger.merkle_proof
    type: span
    java: merkleProof
    span_kind: internal
    stability: development
    brief: Creation or verification of a proof that a leaf belongs to the tree with a known root.
    source: >-
      RFC 6962 §2.1.1 (Merkle audit paths); Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash
      System, 2008, §8 (simplified payment verification)
    attributes:
      - ref: ledger.merkle.leaf
        requirement_level: required
      - ref: ledger.merkle.depth
        requirement_level: recommended
      - ref: ledger.merkle.valid
        requirement_level: recommended

  - id: span.ledger.state_sync
    type: span
    java: stateSync
    span_kind: [client, server]
    stability: development
    brief: >-
      Transfer of missing blocks: CLIENT at the node that catches up, SERVER at the node that sends
      them.
    source: Ethereum Wire Protocol (devp2p eth), Chain Synchronization
    attributes:
      - ref: ledger.sync.from_height
        requirement_level: required
      - ref: ledger.sync.to_height
        requirement_level: required
      - ref: ledger.sync.blocks
        requirement_level: recommended
      - ref: ledger.sync.peer
        requirement_level: recommended
      - ref: ledger.sync.size
        requirement_level: recommended

  - id: metric.ledger.block.height
    type: metric
    metric_name: ledger.block.height
    instrument: gauge
    unit: "{block}"
    stability: development
    brief: Height of the newest block that this node created.
    from:
      spans: [ledger.block_create]
      attribute: ledger.block.height

  - id: finding.nonce-gap
    type: finding
    stability: development
    role: fault
    severity: critical
    title: Nonce gap
    brief: >-
      A client's transactions wait for an earlier nonce that the node rejected or never received.
    note: >-
      A transaction is late after three times the baseline wait for a receipt, and at least 4 s.
      Before the third receipt, the limit is 54 s.
    check: >-
      Send a transaction with the missing nonce. Reset the nonce counter whenever a submission
      fails.
    next: Send a transaction with the missing nonce from the account of {subject}.
    evidence:
      - {span: ledger.receipt_poll, attribute: ledger.transaction.age, above: 4}

  - id: finding.low-fee
    type: finding
    stability: development
    role: fault
    severity: critical
    title: Fee too low
    brief: >-
      A transaction is underpriced and blocks its account's later transactions, or the node keeps
      rejecting the fee.
    note: >-
      Underpriced means below half of the latest fee in a receipt or a reply to `eth_gasPrice`.
      Rejections are a hint for a minute while the client raises its fee.
    check: >-
      Resend it with the same nonce and a higher fee. Get fees from the node instead of hard-coding
      them.
    next: Resend the transaction of {subject} with the same nonce and a higher fee.
    evidence:
      - {span: ledger.receipt_poll, attribute: ledger.transaction.age, above: 4}
      - {span: ledger.transaction_submit, attribute: ledger.transaction.rejection, is: fee_too_low}

  - id: finding.stuck-transaction
    type: finding
    stability: development
    role: harm
    severity: critical
    title: Transaction stuck
    brief: A transaction has had no receipt for far longer than usual, and the spans show no reason.
    note: >-
      Needs a wait of 2 minutes, and ten times the baseline.
    check: >-
      Compare its fee with the current base fee. Check that the node is in sync and still has the
      transaction.
    next: >-
      Check that the pending transaction of {subject} is still in the mempool, and compare its fee
      with the base fee.
    evidence:
      - {span: ledger.receipt_poll, attribute: ledger.transaction.age, above: 4}

  - id: finding.nonce-race
    type: finding
    stability: development
    role: fault
    severity: warning
    title: Nonce race
    brief: >-
      Threads concurrently send different transactions with the same nonce, and the node keeps only
      one.
    note: >-
      The two transactions must be sent within 2 s, by one process.
    check: Take an account's nonces from one counter, or send from one thread.
    next: >-
      Resend the rejected transaction, and make the threads of {subject} take nonces from one
      counter.
    sentence: >-
      Threads of {subject} send different transactions with nonce {ledger.transaction.nonce}; the
      node rejected {ledger.transaction.id}.
    evidence:
      - {span: ledger.transaction_submit, attribute: ledger.nonce.threads, above: 1}

  - id: finding.no-funds
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [nonce-gap]
    title: Insufficient funds
    brief: The node rejects a transaction because its sender cannot pay for it.
    check: Fund the account. It needs the gas limit times the fee, plus the value.
    next: Fund the account that {subject} sends from.
    sentence: >-
      {subject} cannot send transactions from account {ledger.transaction.sender}: insufficient
      funds.
    evidence:
      - {span: ledger.transaction_submit, attribute: ledger.transaction.rejection, is: insufficient_funds}

  - id: finding.ledger-fork
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [invalid-proof, stalled-chain]
    title: Fork of final blocks
    brief: Nodes have different final blocks at the same height.
    check: Compare the first blocks that differ, and the nodes' versions.
    next: >-
      Keep clients away from the smaller side. Back up its chain, then sync it again from the others.
    sentence: "The chain has forked at block {ledger.block.height}: {sides}."
    evidence:
      - span: ledger.block_create
        unique: ledger.block.hash
        per: ledger.block.height
        group: ledger.chain.id
        attribute: ledger.block.final
        is: "true"

  - id: finding.stalled-chain
    type: finding
    stability: development
    role: harm
    severity: warning
    confidence: very_likely
    follows: [downtime, disconnect, isolation, no-consensus]
    builds_up: true # the heights differ only from the next block on
    title: Node does not follow the chain
    brief: A node has stayed at one height for a minute, while another has been at others.
    check: Check the peers, the disk and the log of the node with the lower height.
    next: Keep clients away from the node with the lower height, and check its peers and its log.
    sentence: "The nodes have been at different heights for {lasted}: {sides}."
    evidence:
      - {span: ledger.status, converges: ledger.block.height, group: ledger.chain.id}
    for: 60s # a block reaches all nodes within seconds
    gap: 30s # six reports

  - id: finding.invalid-proof
    type: finding
    stability: development
    role: fault
    severity: warning
    explains: [invalid-proof]
    title: Invalid Merkle proof
    brief: A Merkle proof does not lead to the root in its block's header.
    check: Open the trace to see who has made the proof, and compare that node's block with others.
    next: Open the trace, and compare the block of the node that made the proof with its peers'.
    sentence: "{nodes} made or received an invalid Merkle proof, last for leaf {ledger.merkle.leaf}."
    about: mesh
    evidence:
      - {span: ledger.merkle_proof, attribute: ledger.merkle.valid, is: "false"}
