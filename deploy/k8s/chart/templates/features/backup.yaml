{{- if .Values.backup.claim }}
{{- $args := list "backup" "--config=/etc/culver/config/culver.yml" "--on=sh /etc/culver/backup/on-node {}" "--shared" }}
{{- $args = concat $args (list (print "--keep=" .Values.backup.keep) .Values.backup.directory) (default list .Values.backup.args) }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
  labels:
    {{- include "culver.backupLabels" . | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  {{- if or .Values.backup.suspend .Values.restore }}
  suspend: true
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # Each attempt copies only what the earlier ones have not.
      backoffLimit: 6
      # Cassandra deletes the snapshots after seven days.
      activeDeadlineSeconds: 604800
      template:
        metadata:
          labels:
            {{- include "culver.backupLabels" . | nindent 12 }}
        spec:
          {{- include "culver.backupPod" (dict "root" . "args" $args) | nindent 10 }}
{{- end }}
