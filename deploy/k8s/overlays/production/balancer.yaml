# Clients come through the provider's load balancer, with the PROXY protocol.
apiVersion: v1
kind: Service
metadata:
  name: imap
  annotations:
    service.beta.kubernetes.io/aws-load-balancer-type: external
    service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
    service.beta.kubernetes.io/aws-load-balancer-proxy-protocol: "*"
    # With instances as targets, the PROXY protocol would break the health checks.
    service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
spec:
  type: LoadBalancer
  # Otherwise nodes forward connections under their own addresses, not those of the load balancer.
  externalTrafficPolicy: Local
