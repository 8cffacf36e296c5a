# deploy/k8s/render writes this file from chart/templates/features/jmap.yaml.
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
---
# The load balancer must pass TLS through, without the PROXY protocol.
apiVersion: v1
kind: Service
metadata:
  name: jmap
  annotations:
    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: instance
    service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
    service.beta.kubernetes.io/aws-load-balancer-type: external
spec:
  ipFamilyPolicy: PreferDualStack
  type: LoadBalancer
  # Keeps the client's address.
  externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/component: frontend-imap
  ports:
    - name: jmap
      port: 443
      targetPort: jmap
