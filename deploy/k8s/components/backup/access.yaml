# deploy/k8s/render writes this file from chart/templates/features/backup-access.yaml.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: backup
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: backup
  policyTypes: [Egress]
  egress:
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: cassandra
      ports: [{port: 9042}]
    # The API server, as "kubectl -n default get endpointslice kubernetes" shows it.
    - to:
        - ipBlock:
            cidr: 10.0.255.0/28
      ports:
        - port: 443
        - port: 6443
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: backup
---
# Grants nothing until a RoleBinding in Cassandra's namespace names it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: culver-backup
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
