# One pod with an embedded store and an account full of sample mail. It needs nothing but a cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: culver-demo

components:
  - ../../common

resources:
  - culver.yaml

images:
  - name: culver
    newTag: 0.8.0
