# Culver's pods reach nothing, and nothing reaches them, unless a policy allows it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: culver
  {{- if not .Values.kustomize }}
  # Helm deletes policies before the pods have stopped, which would be open to all meanwhile.
  annotations: {helm.sh/resource-policy: keep}
  {{- end }}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: culver}}
  policyTypes: [Ingress, Egress]
  ingress:
    # Metrics. Health checks come from the node itself, which no policy stops.
    - from:
        - namespaceSelector: {matchLabels: {culver.io/monitoring: allowed}}
        {{- if .Values.monitoring }}
        {{- include "culver.peers" .Values.prometheus | nindent 8 }}
        {{- end }}
      ports: [{port: management}]
  egress:
    {{- include "culver.dns" . | nindent 4 }}
