{{- if .Values.bucket.name }}
{{ include "culver.egress" (dict "name" "bucket" "to" .Values.bucket) }}
{{- end }}
