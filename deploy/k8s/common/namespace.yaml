apiVersion: v1
kind: Namespace
metadata:
  name: culver
  # Deleting it would delete the keys of the mail.
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    pod-security.kubernetes.io/enforce: restricted
