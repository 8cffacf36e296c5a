# The load test as a Job, beside an overlay in the namespace "culver". docs/operating/load-test.md has the steps.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: culver

resources:
  - job.yaml
  - network.yaml

images:
  - name: culver-load
    newName: registry.example.org/culver-load
    newTag: 0.8.0
