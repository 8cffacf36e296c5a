# Mailbox nodes teach Rspamd what users move into and out of Junk.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - network.yaml
  - secret.yaml

patches:
  - path: mailbox.yaml
