# deploy/k8s/render writes this file from chart/templates/features/console-certificate.yaml.
# For an HTTP-01 challenge, cert-manager starts a pod in this namespace, which the proxy must reach.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: challenges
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
---
# The pods present it to the proxy.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: http
spec:
  secretName: http-certificate
  dnsNames:
    - mail.example.org
  issuerRef:
    kind: ClusterIssuer
    name: letsencrypt
