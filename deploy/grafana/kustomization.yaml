# These files as ConfigMaps, for ../kubernetes/grafana: Kustomize reads files only below its own folder.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: grafana-provisioning
    files: [provisioning/datasources/backends.yaml, provisioning/dashboards/folders.yaml]
  - name: grafana-dashboards
    files:
      - dashboards/family.json
      - dashboards/overview.json
