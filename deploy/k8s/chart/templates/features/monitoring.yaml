{{- if .Values.monitoring }}
{{- $groups := list }}
{{- range list "files/culver.rules.yml" "files/kubernetes.rules.yml" }}
  {{- $own := printf "job=\"culver\", namespace=%q" $.Release.Namespace }}
  {{- $groups = concat $groups ($.Files.Get . | replace "job=\"culver\"" $own | fromYaml).groups }}
{{- end }}
{{- with $manual := .Values.prometheus.manual }}
  {{- range $groups }}
    {{- range .rules }}{{ $_ := set .annotations "runbook_url" (print (trimSuffix "/" $manual) "/" .annotations.runbook) }}{{ end }}
  {{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: culver
  labels: {{ toJson .Values.prometheus.labels }}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: culver}}
  podMetricsEndpoints:
    - port: management
      path: /prometheus
      interval: 15s
      relabelings:
        - {action: replace, targetLabel: job, replacement: culver}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: culver
  labels: {{ toJson .Values.prometheus.labels }}
spec:
  groups:
    {{- toYaml $groups | nindent 4 }}
---
# The sidecar of Grafana's chart looks for this label.
apiVersion: v1
kind: ConfigMap
metadata:
  name: culver-dashboard
  labels: {grafana_dashboard: "1"}
data:
  culver.json: {{ .Files.Get "files/culver.json" | fromJson | toJson | quote }}
{{- end }}
