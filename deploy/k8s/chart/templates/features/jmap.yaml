{{- if .Values.jmap.host }}
# The load balancer must pass TLS through, without the PROXY protocol.
apiVersion: v1
kind: Service
metadata:
  name: jmap
  {{- include "culver.balancer" . }}
  selector:
    app.kubernetes.io/component: frontend-imap
  ports:
    - name: jmap
      port: 443
      targetPort: jmap
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: jmap
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: frontend-imap
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: jmap
{{- end }}
