# Another name for ../meshspan, which overlays may refer to.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../meshspan]
