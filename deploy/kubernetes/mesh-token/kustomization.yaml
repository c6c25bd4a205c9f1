# The nodes of the reference mesh, with the sending token of ../meshspan-token.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../mesh]
patches:
  - target: {kind: StatefulSet, name: node}
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: MESHSPAN_TOKEN_FILE, value: /mnt/meshspan/token}
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: meshspan-token, mountPath: /mnt/meshspan, readOnly: true}
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: meshspan-token, secret: {secretName: meshspan-send-token, optional: true}}
