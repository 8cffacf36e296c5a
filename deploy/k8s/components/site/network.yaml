# deploy/k8s/render writes this file from chart/templates/features/standby.yaml.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: site
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: mailbox
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - ipBlock:
            cidr: 192.0.2.0/24
      ports:
        - port: 7443
  egress:
    - to:
        - ipBlock:
            cidr: 192.0.2.0/24
      ports:
        - port: 7443
---
# The policy names the addresses of the other site. The load balancer must pass TLS through.
apiVersion: v1
kind: Service
metadata:
  name: site
  annotations:
    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: instance
    service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
    service.beta.kubernetes.io/aws-load-balancer-type: external
spec:
  ipFamilyPolicy: PreferDualStack
  type: LoadBalancer
  # Keeps the client's address.
  externalTrafficPolicy: Local
  # A pod that starts must hear of a promotion before it is ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: mailbox
  ports:
    - name: site
      port: 7443
