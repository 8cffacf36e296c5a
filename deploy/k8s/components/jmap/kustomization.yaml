# Lets the IMAP front ends serve JMAP. Their certificate must also name the host of the service jmap.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - network.yaml

patches:
  - path: frontend-imap.yaml
