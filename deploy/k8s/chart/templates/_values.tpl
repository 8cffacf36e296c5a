{{/* The roles, each with its facts, its values, and "name". The value "kustomize" is set only by deploy/k8s/render. */}}
{{- define "culver.roles" -}}
{{- $roles := .Files.Get "files/roles.yaml" | fromYaml -}}
{{- range $name, $role := $roles -}}
  {{- $_ := set $role "name" $name -}}
  {{- $_ = set $role "replicas" 3 -}}
  {{- if $.Values.trial -}}
    {{- $_ = set $role "replicas" (eq $name "mailbox" | ternary 2 1) -}}
    {{- $_ = set $role "resources" (fromYaml "{requests: {cpu: 100m, memory: 768Mi}, limits: {memory: 2Gi}}") -}}
  {{- end -}}
  {{- $own := mergeOverwrite (deepCopy $.Values.all) (deepCopy (get $.Values $name | default dict)) -}}
  {{- if $own.resources }}{{ $_ = unset $role "resources" }}{{ end -}}
  {{- $_ = mergeOverwrite $role $own -}}
  {{- if and $role.maxReplicas (lt (int $role.maxReplicas) (int $role.replicas)) -}}
    {{- fail (printf "%s.maxReplicas is %v, which is less than its %v replicas" $name $role.maxReplicas $role.replicas) -}}
  {{- end -}}
  {{- /* Users and MTAs reach the store only through the roles that no other pod calls. */ -}}
  {{- if and $.Values.restore (not $role.callers) }}{{ $_ = set $role "replicas" 0 }}{{ end -}}
  {{- $_ = set $role "isScaled" (and (gt (int $role.replicas) 0) (gt (int $role.maxReplicas) (int $role.replicas))) -}}
{{- end -}}
{{- toYaml $roles -}}
{{- end -}}

{{/* The value "config", with keys such as "imap.port". */}}
{{- define "culver.keys" -}}
{{- $flat := dict -}}
{{- range $key, $value := . -}}
  {{- if kindIs "map" $value -}}
    {{- range $inner, $leaf := include "culver.keys" $value | fromYaml -}}
      {{- $_ := set $flat (print $key "." $inner) $leaf -}}
    {{- end -}}
  {{- else if not (kindIs "invalid" $value) -}}
    {{- $_ := set $flat $key $value -}}
  {{- end -}}
{{- end -}}
{{- toYaml $flat -}}
{{- end -}}

{{- define "culver.yml" -}}
{{- $keys := include "culver.keys" .Values.config | fromYaml -}}
{{- /* It is in no checksum, so opening the store restarts no pod. */ -}}
{{- if .Values.restore }}{{ $_ := set $keys "cassandra.await-restore" true }}{{ end -}}
{{- dict "culver" (merge $keys (dict "cassandra.replication-factor" (.Values.trial | ternary 1 3))) | toYaml -}}
{{- end -}}

{{/* Changes when a key changes that .role reads. */}}
{{- define "culver.checksum" -}}
{{- $readers := .root.Files.Get "files/readers.yaml" | fromYaml -}}
{{- $read := dict -}}
{{- range $key, $value := include "culver.keys" .root.Values.config | fromYaml -}}
  {{- $entry := hasKey $readers $key | ternary $key (splitList "." $key | first) -}}
  {{- if or (not (hasKey $readers $entry)) (has $.role.name (get $readers $entry)) -}}
    {{- $_ := set $read $key $value -}}
  {{- end -}}
{{- end -}}
{{- toJson $read | sha256sum -}}
{{- end -}}

{{- define "culver.tag" -}}
{{- .Values.image.tag | default .Chart.AppVersion -}}
{{- end -}}

{{- define "culver.image" -}}
{{ .Values.image.repository }}{{ if not .Values.kustomize }}:{{ include "culver.tag" . }}{{ end }}
{{- end -}}

{{/* Earlier images lack programs of hooks. */}}
{{- define "culver.hookImage" -}}
{{ .Values.image.repository }}:{{ regexMatch "^0[.][56][.]" .Values.image.tag | ternary .Chart.AppVersion (include "culver.tag" .) }}
{{- end -}}

{{- define "culver.isOpenShift" -}}
{{ if or .Values.openshift (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}yes{{ end }}
{{- end -}}
