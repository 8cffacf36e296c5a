{{/* The keys by which mailbox pods and backups reach Cassandra. */}}
{{- define "culver.cassandraKeys" }}
store: cassandra
{{- if .Values.trial }}
cassandra.contact-points: cassandra:9042
{{ include "culver.trialNetworks" . }}
{{- else }}
{{- if get (include "culver.keys" .Values.config | fromYaml) "cassandra.username" }}
cassandra.password-file: /etc/culver/secrets/cassandra-password
{{- end }}
{{- if .Values.cassandra.tls }}
cassandra.authority: /etc/culver/secrets/cassandra-authority.pem
{{- end }}
{{- end }}
{{- end }}

{{/* The trial's Cassandra has no TLS. The chart cannot ask for the pods' network, so it takes the ranges that clusters use. */}}
{{- define "culver.trialNetworks" -}}
{{- if and .Values.trial (not (hasKey .Values.config "private-networks")) -}}
private-networks: 127.0.0.0/8, ::1, 10.0.0.0/8, 100.64.0.0/10, 172.16.0.0/12, 192.168.0.0/16, 198.18.0.0/15, 240.0.0.0/4, fc00::/7
{{- end -}}
{{- end }}

{{- define "culver.bucketRole" -}}
{{ get (include "culver.keys" .Values.config | fromYaml) "objects.role" }}
{{- end }}

{{/* What .role gets beside the keys of files/roles.yaml. */}}
{{- define "culver.settings" }}
{{- $v := .root.Values }}
sets:
  management.enabled: "true"
  management.address: 0.0.0.0
  mailbox.target: dns:///mailbox:7143
  search.target: dns:///search:7144
  services.certificate: /etc/culver/services/tls.crt
  services.key: /etc/culver/services/tls.key
  services.authority: /etc/culver/services/ca.crt
{{- if eq .role.name "mailbox" }}
  {{- include "culver.cassandraKeys" .root | indent 2 }}
  {{- if $v.standby.networks }}
  site.address: 0.0.0.0
  site.port: "7443"
  {{- end }}
  {{- if $v.rspamd.url }}
  spam.rspamd: {{ quote $v.rspamd.url }}
  spam.password-file: /etc/culver/rspamd/password
  {{- end }}
  {{- if $v.bucket.name }}
  objects.bucket: {{ quote $v.bucket.name }}
  objects.endpoint: {{ quote $v.bucket.endpoint }}
  objects.region: {{ quote $v.bucket.region }}
  {{- end }}
prefers:
  {{- if $v.encryption }}
  mailbox.master-keys: /etc/culver/secrets/master-keys
  mailbox.encrypt-new-store: "true"
  {{- end }}
  {{- if $v.console.host }}
  console.address: https://{{ $v.console.host }}
  {{- end }}
  {{- if $v.bucket.name }}
  {{- if include "culver.bucketRole" .root }}
  objects.identity-token-file: /etc/culver/bucket/token
  {{- else }}
  objects.access-key-file: /etc/culver/bucket/access-key
  objects.secret-key-file: /etc/culver/bucket/secret-key
  {{- end }}
  objects.early-kibibytes: "128"
  {{- if $v.bucket.keys }}
  objects.keys: /etc/culver/secrets/objects-keys
  {{- end }}
  {{- end }}
{{- else }}
  store: cassandra
{{- end }}
{{- if eq .role.name "lmtp" }}
  {{ include "culver.trialNetworks" .root }}
{{- end }}
{{- if and (eq .role.name "frontend-http") $v.console.host }}
  http.trusted-proxies: {{ quote $v.console.proxies }}
  {{- if not $v.trial }}
  http.certificate: /etc/culver/http/tls.crt
  http.key: /etc/culver/http/tls.key
  {{- end }}
{{- end }}
{{- if and (eq .role.name "frontend-imap") $v.jmap.host }}
  jmap.enabled: "true"
prefers:
  jmap.url: https://{{ $v.jmap.host }}
{{- end }}
{{- end }}

{{/* Keys as environment variables. */}}
{{- define "culver.variables" }}
{{- range $key, $value := . }}
- name: CULVER_{{ $key | replace "." "_" | replace "-" "_" | upper }}
  value: {{ quote $value }}
{{- end }}
{{- end }}

{{/* Variables override the file, so a key of "config" must not be among them. */}}
{{- define "culver.env" }}
{{- $config := include "culver.keys" .root.Values.config | fromYaml }}
{{- if and .root.Values.trial (or (hasKey $config "cassandra.contact-points") .root.Values.issuer) }}
  {{- fail "trial=true is refused: these are the values of a production release, with its own Cassandra or issuer" }}
{{- end }}
{{- $more := include "culver.settings" . | fromYaml }}
{{- $keys := merge dict $more.sets .role.sets }}
{{- range $key, $value := $keys }}
  {{- if and (hasKey $config $key) (ne (get $config $key | toString) $value) }}
    {{- fail (printf "config.%s: the chart sets this key to %s; take it out" $key $value) }}
  {{- end }}
{{- end }}
{{- range $key, $value := merge dict (default dict $more.prefers) (default dict .role.prefers) }}
  {{- if not (hasKey $config $key) }}{{ $_ := set $keys $key $value }}{{ end }}
{{- end }}
- name: CULVER_JAVA_OPTS
  value: {{ quote .role.javaOptions }}
{{- include "culver.variables" $keys }}
{{- if eq .role.name "search" }}
- name: CULVER_SEARCH_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
{{- end }}
{{- range .role.env }}
- {{ toJson . }}
{{- end }}
{{- end }}
