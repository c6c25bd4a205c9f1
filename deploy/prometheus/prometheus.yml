# Start it with --web.enable-remote-write-receiver, for Tempo's metrics, and --enable-feature=exemplar-storage, to click
# from a graph to a trace.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

storage:
  exemplars: {max_exemplars: 100000}

rule_files: [rules/*.yaml]

scrape_configs:
  - job_name: meshspan
    static_configs: [{targets: ["meshspan:8888"]}]
    # Kubernetes mounts the token here. In Compose, the backend has none and ignores the placeholder.
    authorization: {credentials_file: read-token}
    # Jaeger and Tempo count the same spans under the same names: sums would be twice as large.
    metric_relabel_configs: [{source_labels: [__name__], regex: "traces_.*", action: drop}]
  - job_name: mesh
    static_configs: [{targets: ["node-1.mesh:9464", "node-2.mesh:9464", "node-3.mesh:9464", "node-4.mesh:9464", "node-5.mesh:9464"]}]
  - job_name: jaeger
    static_configs: [{targets: ["jaeger:8888"]}]
  - job_name: jaeger-spans
    # Keeps the labels that name the traced service; those of the scrape target would replace them.
    honor_labels: true
    static_configs: [{targets: ["jaeger:8889"]}]
  - job_name: tempo
    static_configs: [{targets: ["tempo:3200"]}]
  - job_name: prometheus
    static_configs: [{targets: ["localhost:9090"]}]
