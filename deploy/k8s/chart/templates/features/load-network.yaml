{{- if .Values.load.parts }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: load
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: culver-load
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: frontend-imap
      ports:
        - port: 1143
        - port: 1993
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: lmtp
      ports:
        - port: 1024
    {{- include "culver.dns" . | nindent 4 }}
---
# While this exists, pods with the load's label can send mail to all users.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: load-delivery
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: lmtp
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: culver-load
      ports:
        - port: lmtp
{{- end }}
