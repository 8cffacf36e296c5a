{{- define "culver.replicaRules" }}
{{- $names := include "culver.roles" . | fromYaml | keys | sortAlpha | toJson }}
- {apiGroups: [apps], resources: [deployments, statefulsets], verbs: [get, update], resourceNames: {{ $names }}}
- {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [get], resourceNames: {{ $names }}}
{{- end }}
{{- $workloads := list }}
{{- range $name, $role := include "culver.roles" . | fromYaml }}
  {{- $kind := eq $name "search" | ternary "statefulsets" "deployments" }}
  {{- $workloads = append $workloads (printf "%s/%s=%v" $kind $name ($role.isScaled | ternary "auto" $role.replicas)) }}
{{- end -}}
# Keeps the pods when an autoscaler is added or removed. It runs after the check.
{{ include "culver.hookJob" (dict "root" . "name" "culver-replicas" "at" "pre-upgrade,pre-rollback" "jobWeight" 3 "main" "KeptReplicas"
    "args" $workloads "rules" (include "culver.replicaRules" . | fromYamlArray)) }}
