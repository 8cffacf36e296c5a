# A cluster: each role as a workload of its own. An overlay adds the config map "culver" with culver.yml, and the
# secrets that the pods name.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

components:
  - ../common

resources:
  - frontend-http.yaml
  - frontend-imap.yaml
  - lmtp.yaml
  - mailbox.yaml
  - search.yaml

patches:
  - path: roles.yaml
    target:
      kind: Deployment|StatefulSet
  - path: deployment.yaml
    target:
      kind: Deployment
