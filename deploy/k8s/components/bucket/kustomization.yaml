# Mailbox nodes move old mail to an S3 bucket.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - network.yaml
  - secret.yaml

patches:
  - path: mailbox.yaml
