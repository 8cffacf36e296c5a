{{- if .Values.imports.storageClass }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: imports
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: "Prune=false,Delete=false"}
spec:
  storageClassName: {{ .Values.imports.storageClass }}
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: {{ .Values.imports.storage }}
{{- end }}
