{{- if .Values.rspamd.url }}
{{- $rule := include "culver.rule" (dict "to" .Values.rspamd "addresses" .Values.rspamd.url) }}
{{ include "culver.egress" (dict "name" "rspamd" "rule" $rule) }}
{{- end }}
