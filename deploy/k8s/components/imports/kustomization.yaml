# Keeps the records of imports from other servers on a volume that all mailbox pods share.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - volume.yaml

patches:
  - path: mailbox.yaml
