# deploy/k8s/render writes this file from chart/templates/features/load-network.yaml.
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
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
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
