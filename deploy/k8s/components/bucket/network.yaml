# deploy/k8s/render writes this file from chart/templates/features/bucket.yaml.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bucket
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}
  policyTypes: [Egress]
  egress:
    - to:
        - ipBlock:
            cidr: 10.0.2.0/24
      ports: [{port: 443}]
