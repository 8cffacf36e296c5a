{{- if .Values.backup.claim }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: backup
---
{{- if .Values.kustomize }}
# Grants nothing until a RoleBinding in Cassandra's namespace names it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: culver-backup
{{- else }}
{{- $name := print "culver-backup-" .Release.Namespace }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: backup
data:
  on-node: {{ .Files.Get "files/on-node" | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{ $name }}, namespace: {{ .Values.cassandra.namespace }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: backup, namespace: {{ .Release.Namespace | quote }}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{ $name }}, namespace: {{ .Values.cassandra.namespace }}}
{{- end }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
---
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
    {{- include "culver.dns" . | nindent 4 }}
    {{- include "culver.toCassandra" . | nindent 4 }}
    # The API server, as "kubectl -n default get endpointslice kubernetes" shows it.
    - to:
        {{- include "culver.peers" (dict "networks" .Values.backup.apiNetworks) | nindent 8 }}
      ports:
        - port: 443
        - port: 6443
{{- end }}
