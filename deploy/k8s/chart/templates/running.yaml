{{- /* Compares with the mailbox pods that run, also those of an overlay. What is looked up can only refuse; it is never rendered. */}}
{{- $namespace := .Release.Namespace }}
{{- $running := lookup "apps/v1" "Deployment" $namespace "mailbox" }}
{{- /* Unready pods count, too: they serve again when Cassandra returns. */}}
{{- if and $running $running.spec.replicas }}
  {{- $pod := $running.spec.template.spec }}
  {{- $keyspace := "culver" }}
  {{- range $pod.volumes }}
    {{- if and (eq .name "config") .configMap }}
      {{- $file := lookup "v1" "ConfigMap" $namespace .configMap.name | dig "data" "culver.yml" "" | fromYaml }}
      {{- $keyspace = include "culver.keys" $file | fromYaml | dig "culver.cassandra.keyspace" $keyspace }}
    {{- end }}
    {{- if and (eq .name "secrets") .secret (not $.Values.trial) (ne .secret.secretName "culver-trial") }}
      {{- $old := lookup "v1" "Secret" $namespace .secret.secretName | dig "data" "credential-keys" "" }}
      {{- if and $old (ne $old (lookup "v1" "Secret" $namespace $.Values.secret | dig "data" "credential-keys" $old)) }}
        {{- fail (printf "secret: %s has other credential-keys than %s, which is in use" $.Values.secret .secret.secretName) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- range (first $pod.containers).env }}
    {{- if eq .name "CULVER_CASSANDRA_KEYSPACE" }}{{ $keyspace = .value }}{{ end }}
  {{- end }}
  {{- if ne (toString $keyspace) (include "culver.keys" .Values.config | fromYaml | dig "cassandra.keyspace" "culver" | toString) }}
    {{- fail (printf "config.cassandra.keyspace: the mail is in %s; to change that, first stop all mailbox pods" $keyspace) }}
  {{- end }}
{{- end }}
{{- /* When Helm applies on the client's side, it deletes "replicas" whoever owns the field, so hooks/replicas.yaml cannot help. */}}
{{- range $name, $role := include "culver.roles" . | fromYaml }}
  {{- if and $role.isScaled (not (lookup "autoscaling/v2" "HorizontalPodAutoscaler" $namespace $name)) }}
    {{- $workload := lookup "apps/v1" (eq $name "search" | ternary "StatefulSet" "Deployment") $namespace $name }}
    {{- $operations := list }}
    {{- range dig "metadata" "managedFields" list $workload }}
      {{- if eq .manager "helm" }}{{ $operations = append $operations .operation }}{{ end }}
    {{- end }}
    {{- if and $operations (not (has "Apply" $operations)) (gt (int $workload.spec.replicas) 1) }}
      {{- fail (printf "%s.maxReplicas would leave one pod: first upgrade without it, by Helm 4 with --server-side=true" $name) }}
    {{- end }}
  {{- end }}
{{- end }}
