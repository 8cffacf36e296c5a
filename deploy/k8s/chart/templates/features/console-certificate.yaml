{{- if and .Values.console.host .Values.issuer }}
{{- $name := empty .Values.console.gateway | ternary "http" "gateway" }}
# The pods present it to the proxy.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}
spec:
  secretName: {{ $name }}-certificate
  dnsNames:
    {{- range prepend .Values.console.otherHosts .Values.console.host }}
    - {{ . }}
    {{- end }}
  issuerRef:
    kind: ClusterIssuer
    name: {{ .Values.issuer }}
---
# For an HTTP-01 challenge, cert-manager starts a pod in this namespace, which the proxy must reach.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ if .Values.console.gateway }}gateway-{{ end }}challenges
spec:
  podSelector:
    matchLabels:
      acme.cert-manager.io/http01-solver: "true"
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              culver.io/http: allowed
        {{- if not .Values.kustomize }}
        {{- include "culver.peers" .Values.console | nindent 8 }}
        {{- end }}
{{- end }}
