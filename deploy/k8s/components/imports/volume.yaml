# deploy/k8s/render writes this file from chart/templates/features/imports.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: imports
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}
spec:
  storageClassName: shared
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 10Gi
