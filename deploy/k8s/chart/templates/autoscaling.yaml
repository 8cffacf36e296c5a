{{- range $name, $role := include "culver.roles" . | fromYaml }}
{{- if $role.isScaled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: {{ eq $name "search" | ternary "StatefulSet" "Deployment" }}, name: {{ $name }}}
  minReplicas: {{ $role.replicas }}
  maxReplicas: {{ $role.maxReplicas }}
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
    {{- range $role.metrics }}
    - {{ toJson . }}
    {{- end }}
  # Fewer only slowly: each change moves accounts to other pods, or makes clients reconnect.
  behavior:
    scaleDown: {stabilizationWindowSeconds: 3600, policies: [{type: Pods, value: 1, periodSeconds: 600}]}
{{- end }}
{{- end }}
