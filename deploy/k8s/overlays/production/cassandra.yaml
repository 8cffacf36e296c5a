# deploy/k8s/render writes this file from chart/templates/cassandra.yaml.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cassandra
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}
  policyTypes: [Egress]
  egress:
    - to:
        - ipBlock:
            cidr: 10.0.1.0/24
      ports: [{port: 9042}]
