# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.contract
    type: attribute_group
    display_name: Smart contracts
    stability: development
    brief: Deployment and execution of smart contracts, and the gas they use.
    source: >-
      Wood, Ethereum: A Secure Decentralised Generalised Transaction Ledger (Yellow Paper)
    attributes:
      - id: contract.address
        type: string
        strict: hash
        brief: >-
          Address of the contract: 20 bytes in hexadecimal, with the EIP-55 checksum if known.
        examples: ["0x5FbDB2315678afecb367f032d93F642f64180aa3"]
        stability: development
      - id: contract.function
        type: string
        strict: code
        brief: Signature of the called function, or its selector in hexadecimal if that is unknown.
        note: >-
          The selector is the first four bytes of its Keccak-256 hash (contract ABI specification).
        examples: ["vote(uint256,uint8)", "transfer(address,uint256)"]
        stability: development
      - id: contract.name
        type: string
        strict: code
        brief: Name of the contract in its source code.
        examples: [MeshGovernor]
        stability: development
      - id: contract.gas.used
        type: int
        brief: Gas used by the execution, including inner calls.
        unit: "{gas}"
        min: 0
        examples: [21000, 48211]
        stability: development
      - id: contract.gas.limit
        type: int
        brief: Gas limit of the execution.
        unit: "{gas}"
        min: 0
        examples: [100000]
        stability: development
      - id: contract.value
        type: string
        strict: drop
        brief: Ether sent with the call, in wei, as a decimal text of up to 256 bits.
        examples: ["0", "1000000000000000000"]
        stability: development
      - id: contract.call.outcome
        type:
          members:
            - id: success
              value: success
              brief: The call returned, and its effects were kept.
              stability: development
            - id: reverted
              value: reverted
              brief: >-
                The call ended with REVERT or an invalid operation, and its effects were undone.
              stability: development
            - id: out_of_gas
              value: out_of_gas
              brief: The call reached its gas limit, and its effects were undone.
              stability: development
            - id: pending
              value: pending
              brief: The client stopped waiting before the transaction was in a block.
              stability: development
            - id: rejected
              value: rejected
              brief: The node rejected the transaction, so the function did not run.
              stability: development
        brief: Outcome of the call.
        examples: [success]
        outcome: true
        stability: development
      - id: contract.call.mode
        type:
          members:
            - id: transaction
              value: transaction
              brief: A transaction, which may change the state.
              stability: development
            - id: read
              value: read
              brief: An execution on one node, without a transaction.
              stability: development
            - id: estimate
              value: estimate
              brief: A trial on one node, to find the gas limit for a transaction.
              stability: development
        brief: How a client calls the function over RPC.
        examples: [transaction]
        java: mode
        stability: development
      - id: contract.bytecode.size
        type: int
        brief: Size of the contract's code as stored on the ledger.
        note: At most 24,576 bytes (EIP-170).
        unit: By
        min: 0
        examples: [3120]
        stability: development
      - id: contract.caller
        type: string
        strict: hash
        brief: Account that signed the transaction. Set it on the outermost call.
        examples: ["0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC"]
        sensitive: true
        stability: development
      - id: contract.transaction.id
        type: string
        strict: hash
        brief: ID of the transaction that makes the call.
        examples: [5c504ed4]
        java: transactionId
        stability: development
      - id: contract.result.hash
        type: string
        strict: hash
        brief: Hash of a transaction's status, gas, logs and changes of state.
        note: >-
          Set it on the outermost call, with `contract.transaction.id`, and only in the execution
          that is final.
        examples: [9f86d081]
        java: resultHash
        stability: development
      - id: contract.error
        type: string
        strict: hash
        brief: >-
          The error that the call reverted with, without arguments: the name or selector of a custom
          error, or a reason.
        examples: [TooSlow]
        stability: development

  - id: span.contract.call
    type: span
    java: contractCall
    span_kind: [internal, client]
    stability: development
    brief: >-
      Execution of a contract function: INTERNAL for an EVM in this process, with a child span per
      call frame; CLIENT over RPC.
    source: >-
      Wood, Ethereum: A Secure Decentralised Generalised Transaction Ledger (Yellow Paper), §8
      (message call) and §5 (gas and payment)
    attributes:
      - ref: contract.address
        requirement_level: required
      - ref: contract.function
        requirement_level: required
      - ref: contract.gas.used
        requirement_level: recommended
      - ref: contract.gas.limit
        requirement_level: recommended
      - ref: contract.call.outcome
        requirement_level: recommended
      - ref: contract.value
        requirement_level: recommended
      - ref: contract.error
        requirement_level: recommended
      - ref: contract.call.mode
        requirement_level: opt_in
      - ref: contract.name
        requirement_level: opt_in
      - ref: contract.caller
        requirement_level: opt_in
      - ref: contract.transaction.id
        requirement_level: opt_in
      - ref: contract.result.hash
        requirement_level: opt_in

  - id: span.contract.deploy
    type: span
    java: contractDeployment
    span_kind: [internal, client]
    stability: development
    brief: >-
      Deployment of a contract: its initialisation code runs and returns the code to store. INTERNAL
      for an EVM in this process, CLIENT over RPC.
    source: >-
      Wood, Ethereum: A Secure Decentralised Generalised Transaction Ledger (Yellow Paper), §7
      (contract creation); EIP-170
    attributes:
      - ref: contract.name
        requirement_level: required
      - ref: contract.bytecode.size
        requirement_level: recommended
      - ref: contract.address
        requirement_level: recommended
      - ref: contract.gas.used
        requirement_level: recommended

  - id: metric.contract.gas.used
    type: metric
    metric_name: contract.gas.used
    instrument: histogram
    unit: "{gas}"
    # From an inner call, by way of a plain transfer (21,000), to the most that EIP-7825 allows one
    # transaction (2^24).
    buckets:
      [1000, 5000, 21000, 50000, 100000, 200000, 500000, 1000000, 2000000, 5000000, 10000000, 16777216]
    stability: development
    brief: Gas used per call or deployment, including inner calls.
    from:
      spans: [contract.call, contract.deploy]
      attribute: contract.gas.used

  - id: finding.revert
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [revert]
    title: Contract calls reverting
    brief: >-
      Calls to a function revert far more often than its baseline. The subject is the sender, or the
      function if most senders are affected.
    note: >-
      A client's reverts must be at most a minute apart. An error that is common needs a longer
      streak: about 4 calls at a baseline of 1 %, and 8 at 10 %. A successful gas estimate ends only
      a streak of reverted estimates.
    check: Read the revert reason, and look for a recent change to the contract's parameters.
    next: >-
      Read the revert reason in a failed trace of {subject}, and compare the call with the
      contract's current parameters.
    evidence:
      - {span: contract.call, attribute: contract.call.outcome, is: reverted}

  - id: finding.out-of-gas
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [missed-quorum]
    title: Out of gas
    brief: >-
      A sender's gas limit is far below what the function usually uses, or a client keeps running
      out of gas.
    note: >-
      A client is reported after three such transactions in a row.
    check: Check the sender's gas estimate.
    next: Raise the gas limit that {subject} sets, or estimate gas for each call.
    evidence:
      - {span: contract.call, attribute: contract.call.outcome, is: out_of_gas}

  - id: finding.diverged-call
    type: finding
    stability: development
    role: fault
    severity: critical
    explains: [ledger-fork]
    title: Different results for one transaction
    brief: Nodes have executed the same transaction with different results.
    check: Compare the nodes' versions and rules, and the gas and outcome of each inner call.
    next: Compare the versions of {nodes}, and their inner calls in the transaction's trace.
    sentence: "{contract.function} has different results in transaction {contract.transaction.id}: {sides}."
    evidence:
      - {span: contract.call, unique: contract.result.hash, per: contract.transaction.id}
