# deploy/k8s/render writes this file from chart/templates/features/gateway.yaml.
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
    hostname: mail.example.org
    wellKnownCACertificates: System
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: http
spec:
  # Your Gateway, with a listener that ends TLS for this name and allows routes of this namespace.
  parentRefs:
    - {"name":"public","namespace":"gateway","sectionName":"https"}
  hostnames: [mail.example.org]
  rules:
    - backendRefs:
        - name: http
          port: 443
      # No limit, because uploads and streams take long.
      timeouts:
        request: 0s
