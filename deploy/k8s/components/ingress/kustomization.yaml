# Publishes the console and the HTTP API under a name of their own.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - certificate.yaml
  - ingress.yaml

patches:
  - path: frontend-http.yaml
