# The backend, protected by the tokens in three secrets; see docs/operate/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../meshspan]
patches:
  - target: {kind: StatefulSet, name: meshspan}
    patch: |-
      - op: replace
        path: /spec/template/spec/containers/0/args
        value:
          - up
          - --data=/data
          - --listen=0.0.0.0
          - --token-file=/etc/meshspan/token
          - --send-token-file=/etc/meshspan/send-token
          - --read-token-file=/etc/meshspan/read-token
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: token, mountPath: /etc/meshspan, readOnly: true}
      - op: add
        path: /spec/template/spec/volumes/-
        value:
          name: token
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: meshspan-token}
              - secret: {name: meshspan-send-token, items: [{key: token, path: send-token}]}
              - secret: {name: meshspan-read-token, items: [{key: token, path: read-token}]}
