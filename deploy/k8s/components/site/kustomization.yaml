# Makes this installation one of two sites. Both need it, as they can swap their roles.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - network.yaml

patches:
  - path: mailbox.yaml
