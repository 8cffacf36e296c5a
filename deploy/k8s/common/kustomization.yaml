# What all overlays share: a namespace that accepts only restricted pods and lets nothing in or out by itself, and the
# settings of a pod with all roles, such as the demo's.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component

resources:
  - namespace.yaml
  - network.yaml
  - nothing.yaml

patches:
  - path: pod.yaml
    target:
      kind: Deployment|StatefulSet
      labelSelector: app.kubernetes.io/component notin (frontend-http,frontend-imap,lmtp,mailbox,search)
