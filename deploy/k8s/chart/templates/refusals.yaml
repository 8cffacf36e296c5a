{{- /* What values.schema.json cannot say in plain words. */}}
{{- $v := .Values }}
{{- $config := include "culver.keys" $v.config | fromYaml }}
{{- if not $v.trial }}
  {{- if not (get $config "cassandra.contact-points") }}
    {{- fail "config.cassandra.contact-points is missing: name your Cassandra, or set trial=true" }}
  {{- end }}
  {{- if not (or $v.cassandra.namespace $v.cassandra.networks) }}
    {{- fail "cassandra.namespace or cassandra.networks is missing: the network policy needs one" }}
  {{- end }}
  {{- if lt (dig "cassandra.replication-factor" 3 $config | int) 2 }}
    {{- fail "config.cassandra.replication-factor: with one replica, one lost disk loses mail; give 3" }}
  {{- end }}
{{- end }}
{{- if and $v.trial (or $v.encryption $v.bucket.keys) }}
  {{- fail "encryption and bucket.keys need a key from your secret, which a trial does not use" }}
{{- end }}
{{- range $key, $value := $config }}
  {{- if or (regexMatch "[.-]port$" $key) (has $key (list "role" "data" "search.name")) }}
    {{- fail (printf "config.%s: the chart's pods and services rely on their own value; take it out" $key) }}
  {{- end }}
{{- end }}
{{- range $name, $role := include "culver.roles" . | fromYaml }}
  {{- range $role.env }}
    {{- if regexMatch "^CULVER_(STORE|CASSANDRA_.*)$" .name }}
      {{- fail (printf "%s.env has %s: the store is set in config.cassandra" $name .name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $needs := dict "issuer" "host" "bucket.name" "bucket.endpoint bucket.networks" "console.host" "console.namespace console.proxies"
    "backup.claim" "backup.kubectlImage backup.apiNetworks cassandra.namespace"
    "restore" "backup.claim" "restoreAccount.name" "backup.claim" "config.objects.role" "config.objects.sts-endpoint"
    "restoreKeysFrom" "restore encryption" "restoreAccount.keysFrom" "encryption" "recoverKey.name" "backup.claim encryption" }}
{{- $features := pick $v "issuer" "host" "bucket" "console" "backup" "cassandra" "restore" "restoreAccount" "config"
    "restoreKeysFrom" "recoverKey" "encryption" }}
{{- $flat := include "culver.keys" $features | fromYaml }}
{{- range $feature, $others := $needs }}
  {{- range splitList " " $others }}
    {{- if and (get $flat $feature) (not (get $flat .)) }}{{ fail (printf "%s is missing: %s needs it" . $feature) }}{{ end }}
  {{- end }}
{{- end }}
{{- if and $v.console.host (eq (empty $v.console.gateway) (empty $v.console.ingressClass)) }}
  {{- fail "console.host needs either console.gateway or console.ingressClass" }}
{{- end }}
{{- if and $v.console.host (gt (len $v.console.otherHosts) (empty $v.console.gateway | ternary 99 15)) }}
  {{- if or $v.console.gateway $v.issuer }}
    {{- fail "console.otherHosts: a route takes 16 names, and a certificate 100; one is enough for all domains, see autoconfig.md" }}
  {{- end }}
{{- end }}
{{- if and $v.restore (or $v.restoreAccount.name $v.load.parts) }}
  {{- fail "restore excludes restoreAccount and load: open the store first" }}
{{- end }}
{{- if and (default dict $v.recoverKey).name $v.restoreAccount.name }}
  {{- fail "recoverKey excludes restoreAccount: run one after the other" }}
{{- end }}
