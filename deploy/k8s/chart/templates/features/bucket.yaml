{{- if .Values.bucket.name }}
{{ include "culver.egress" (dict "name" "bucket" "rule" (include "culver.toBucket" .)) }}
{{- end }}
