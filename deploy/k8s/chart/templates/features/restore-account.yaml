{{- $v := .Values }}
{{- $isForKey := (default dict $v.recoverKey).name }}
{{- $order := ternary $v.recoverKey $v.restoreAccount (not (empty $isForKey)) | default dict }}
{{- if $order.name }}
{{- $role := (include "culver.roles" . | fromYaml).mailbox }}
{{- $mailbox := include "culver.pod" (dict "root" . "role" $role) | fromYaml }}
{{- $server := first $mailbox.containers }}
{{- $pod := include "culver.backupPod" (dict "root" . "args" list) | fromYaml }}
{{- $job := first $pod.containers }}

{{- $tools := list (dict "name" "tools" "mountPath" "/tools") }}
{{- include "culver.inCassandraImage" (dict "root" . "pod" $pod) }}

{{- /* It reads Cassandra and the bucket as a mailbox pod does. */}}
{{- $unneeded := list "services" "expected" "imports" "rspamd" }}
{{- $mounts := append $tools (dict "name" "storage" "mountPath" "/backup") }}
{{- $volumes := list }}
{{- range $server.volumeMounts }}{{ if not (has .name $unneeded) }}{{ $mounts = append $mounts . }}{{ end }}{{ end }}
{{- range $mailbox.volumes }}{{ if not (has .name $unneeded) }}{{ $volumes = append $volumes . }}{{ end }}{{ end }}
{{- range $pod.volumes }}{{ if has .name (list "tools" "storage") }}{{ $volumes = append $volumes . }}{{ end }}{{ end }}
{{- $env := list }}
{{- range $server.env }}{{ if ne .name "CULVER_JAVA_OPTS" }}{{ $env = append $env . }}{{ end }}{{ end }}
{{- $backup := $order.backup | default $v.backup.directory }}
{{- $variables := dict "ACCOUNT" $order.name "BACKUP" $backup "KEYS_FROM" (default "" $order.keysFrom) "CLUSTER" $v.backup.cluster }}
{{- range $name, $value := set $variables "HOME" "/tmp" }}
  {{- $env = append $env (dict "name" $name "value" $value) }}
{{- end }}

{{- $own := dict "command" (list "sh" "-c" (.Files.Get (empty $isForKey | ternary "files/restore-account" "files/recover-key"))) }}
{{- $_ := set $pod "containers" (list (merge $own (dict "env" $env "volumeMounts" $mounts) (omit $job "args"))) }}
{{- $_ = set $pod "volumes" $volumes }}
{{- $_ = set $pod "serviceAccountName" "restore-account" }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- /* A Job cannot change, so other values make another one. */}}
  name: restore-account-{{ toJson $pod | sha256sum | trunc 6 }}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        {{- include "culver.backupLabels" . | nindent 8 }}
        culver.io/job: restore-account
    spec:
      {{- toYaml $pod | nindent 6 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: restore-account
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: restore-account
rules:
  - {apiGroups: [apps], resources: [deployments], verbs: [get], resourceNames: [mailbox]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods/exec], verbs: [get, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: restore-account
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: restore-account}
subjects: [{kind: ServiceAccount, name: restore-account, namespace: {{ .Release.Namespace | quote }}}]
{{- if $v.bucket.name }}
---
# The policy "backup" lets it reach Cassandra and the API server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: restore-account
spec:
  podSelector: {matchLabels: {culver.io/job: restore-account}}
  policyTypes: [Egress]
  egress:
    {{- include "culver.toBucket" . | nindent 4 }}
    {{- range $role.egress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
