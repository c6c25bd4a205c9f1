# The services of compose.yaml. They need secrets with a password and tokens: see README.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [kubernetes/clickhouse.yaml, kubernetes/meshspan.yaml]
configMapGenerator:
  - {name: clickhouse, files: [config/server.xml, config/users.xml]}
