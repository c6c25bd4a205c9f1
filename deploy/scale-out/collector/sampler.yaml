# Second tier: tail sampling of complete traces. Start it with
#   --feature-gates=processor.tailsamplingprocessor.usetracestate
# Each span then carries its sampling threshold (tracestate: ot=th), from which Tempo and Jaeger extrapolate counts.
service:
  extensions: [health_check]
  pipelines:
    traces:
      receivers: [otlp]
      processors: [memory_limiter, tail_sampling, batch]
      exporters: [otlp_grpc]
  telemetry:
    metrics:
      readers:
        - pull: {exporter: {prometheus: {host: 0.0.0.0, port: 8888}}}

receivers:
  otlp:
    protocols:
      grpc: {endpoint: "0.0.0.0:4317"}

processors:
  memory_limiter: {check_interval: 1s, limit_percentage: 80, spike_limit_percentage: 20}
  batch:
  tail_sampling:
    # From a trace's first span here to the decision. Spans that come later follow what was decided. Stay well below
    # 30 s: Tempo keeps older spans, but does not count them.
    decision_wait: 10s
    # As many traces as may begin within that time: beyond it the oldest are dropped undecided. A span that waits takes
    # some 3 KB of memory.
    num_traces: 100000
    # Late spans follow the decision for their trace.
    decision_cache: {sampled_cache_size: 200000, non_sampled_cache_size: 1000000}
    # A trace is kept if any policy matches.
    policies:
      - {name: errors, type: status_code, status_code: {status_codes: [ERROR]}}
      - {name: slow, type: latency, latency: {threshold_ms: 2000}}
      - name: protocols
        type: ottl_condition
        ottl_condition:
          error_mode: ignore
          span:
            - span.name == "raft.leader_election"
            - span.name == "raft.pre_vote"
            - span.name == "raft.status"
            - span.name == "raft.session_expiry"
            - span.name == "raft.log_flush"
            - span.name == "replication.slow_io"
            - span.name == "replication.broker_change"
            - span.name == "replication.status"
            - span.name == "replication.in_sync_change"
            - span.name == "replication.oversized_batch"
            - span.name == "replication.cleaner_status"
            - span.name == "replication.ring_status"
            - span.name == "replication.peer_status"
            - span.name == "replication.table_status"
            - span.name == "mesh.node_discovery"
            - span.name == "mesh.view"
            - span.name == "crdt.status"
            - span.name == "ledger.status"
            - span.name == "consumer_group.status"
            - span.name == "consumer_group.log_status"
            - span.name == "consumer_group.member_change"
            - span.name == "consumer_group.open_transaction"
            - span.name == "mesh.link_change"
            - span.name == "mesh.node_stop"
            - span.name == "mesh.watcher_status"
            - span.name == "mesh.disk_status"
            - span.name == "mesh.handshake_failure"
            - span.name == "mesh.certificate_status"
            - span.name == "mesh.login_failure"
            - span.name == "mesh.client_throttle"
            - span.name == "mesh.request_backlog"
            - span.name == "runtime.status"
            - span.name == "runtime.message"
            - span.name == "runtime.thread_stall"
            - span.name == "runtime.busy_thread"
            - span.name == "runtime.exit"
            - span.name == "runtime.counter"
            - span.name == "runtime.resources"
            - span.name == "runtime.shortage"
            - span.name == "runtime.tcp_stall"
            - span.name == "runtime.settings"
            - span.name == "runtime.open_span"
            - span.name == "fl.aggregation"
            - span.attributes["ml.training.outcome"] == "diverged"
            - span.attributes["ebpf.events.lost"] > 0
            - span.attributes["mape_k.cycle.outcome"] == "failed"
            - span.attributes["mape_k.repeat.count"] > 9
            - span.name == "mape_k.backlog"
            - span.attributes["mape_k.actions.executed"] > 0
            - span.attributes["ledger.merkle.valid"] == false
            - span.attributes["spiffe.handshake.outcome"] == "expired"
            - span.attributes["spiffe.handshake.outcome"] == "not_yet_valid"
            - span.attributes["spiffe.handshake.outcome"] == "untrusted"
            - span.attributes["spiffe.handshake.outcome"] == "unauthorized"
            - span.attributes["dao.quorum.reached"] == false
            - span.attributes["contract.call.outcome"] == "reverted"
            - span.attributes["contract.call.outcome"] == "out_of_gas"
            - span.attributes["ledger.transaction.age"] > 4
            - span.attributes["ledger.nonce.threads"] > 1
            - span.attributes["ledger.transaction.rejection"] == "fee_too_low"
            - span.attributes["ledger.transaction.rejection"] == "insufficient_funds"
            - span.attributes["dao.proposal.outcome"] == "defeated"
            - span.attributes["contract.result.hash"] != nil
            - span.attributes["crdt.state.hash"] != nil
            - span.attributes["dao.proposal.outcome"] != nil
            - span.attributes["dao.transaction.id"] != nil
            - span.attributes["fl.global_model.hash"] != nil
            - span.attributes["ledger.block.hash"] != nil
            - span.attributes["raft.candidate.id"] != nil
            - span.attributes["raft.state.hash"] != nil
      - {name: share, type: probabilistic, probabilistic: {sampling_percentage: 1}}

exporters:
  otlp_grpc:
    endpoint: backend:4317 # Tempo or Jaeger
    tls: {insecure: true}
    retry_on_failure: {max_elapsed_time: 5m}

extensions:
  health_check: {endpoint: "0.0.0.0:13133"}
