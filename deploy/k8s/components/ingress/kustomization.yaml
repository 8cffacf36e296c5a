# Publishes the console and the HTTP API under a name of their own.
# Set culver.console.address to that name in your culver.yml: single sign-on, login links and notices need it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - certificate.yaml
  - ingress.yaml

patches:
  - path: frontend-http.yaml
