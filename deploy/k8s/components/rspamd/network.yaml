# deploy/k8s/render writes this file from chart/templates/features/rspamd.yaml.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rspamd
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: rspamd
      ports: [{port: 11334}]
