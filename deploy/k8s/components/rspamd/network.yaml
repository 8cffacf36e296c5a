# Rspamd's controller. If it runs outside of this cluster, name its network in an ipBlock.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rspamd
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: mailbox
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: rspamd
      ports:
        - port: 11334
