# Another name for ../mesh, which overlays may refer to.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../mesh]
