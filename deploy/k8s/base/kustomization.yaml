# A cluster: each role as a workload of its own. An overlay adds the config map "culver" with culver.yml, and the
# secrets that the pods name.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

components:
  - ../common

resources:
  - roles.yaml
