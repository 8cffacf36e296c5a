{{- if .Values.rspamd.url }}
{{ include "culver.egress" (dict "name" "rspamd" "to" .Values.rspamd) }}
{{- end }}
