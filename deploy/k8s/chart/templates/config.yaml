apiVersion: v1
kind: ConfigMap
metadata:
  name: culver
data:
  culver.yml: |
    {{- include "culver.yml" . | nindent 4 }}
