{{- if .Values.restore }}
{{- $args := list "restore" "--config=/etc/culver/config/culver.yml" "--on=sh /etc/culver/backup/on-node {}" }}
{{- $args = concat $args (list (print "--loader=" .Values.backup.loader) .Values.restore) }}
{{- with .Values.backup.cluster }}{{ $args = append $args (print "--from-cluster=" .) }}{{ end }}
{{- with .Values.restoreKeysFrom }}{{ $args = append $args (print "--keys-from=" .) }}{{ end }}
{{- $pod := include "culver.backupPod" (dict "root" . "args" $args "decrypts" .Values.encryption) }}
{{- if .Values.restoreKeysFrom }}
  {{- $moved := fromYaml $pod }}
  {{- include "culver.inCassandraImage" (dict "root" . "pod" $moved) }}
  {{- $job := first $moved.containers }}
  {{- $_ := set $job "command" (list "/tools/culver/bin/culver") }}
  {{- $_ = set $job "env" (append $job.env (dict "name" "HOME" "value" "/tmp")) }}
  {{- $pod = toYaml $moved }}
{{- end }}
# Mailbox pods wait until this Job has loaded the keyspace.
apiVersion: batch/v1
kind: Job
metadata:
  {{- /* A Job cannot change, so other values make another one. */}}
  name: restore-{{ print $pod (include "culver.yml" .) | sha256sum | trunc 6 }}
spec:
  # A restore that was interrupted can be repeated.
  backoffLimit: 2
  template:
    metadata:
      labels:
        {{- include "culver.backupLabels" . | nindent 8 }}
        culver.io/job: restore
    spec:
      {{- $pod | nindent 6 }}
{{- end }}
