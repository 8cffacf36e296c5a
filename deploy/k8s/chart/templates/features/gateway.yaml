{{- if and .Values.console.host .Values.console.gateway }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: http
spec:
  # Your Gateway, with a listener that ends TLS for this name and allows routes of this namespace.
  parentRefs:
    - {{ toJson .Values.console.gateway }}
  hostnames: [{{ prepend .Values.console.otherHosts .Values.console.host | join ", " }}]
  rules:
    - backendRefs:
        - name: http
          port: 443
      # No limit, because uploads and streams take long.
      timeouts:
        request: 0s
---
# The pods speak only TLS.
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata:
  name: http
spec:
  targetRefs:
    - group: ""
      kind: Service
      name: http
      sectionName: https
  validation:
    hostname: {{ .Values.console.host }}
    wellKnownCACertificates: System
{{- end }}
