{{- range $name, $role := include "culver.roles" . | fromYaml }}
{{- $own := dict "root" $ "role" $role }}
{{- $labels := printf "{app.kubernetes.io/name: culver, app.kubernetes.io/component: %s}" $name }}
---
apiVersion: apps/v1
kind: {{ eq $name "search" | ternary "StatefulSet" "Deployment" }}
metadata:
  name: {{ $name }}
  labels: {{ $labels }}
spec:
  {{- if not $role.isScaled }}
  replicas: {{ $role.replicas }}
  {{- end }}
  minReadySeconds: {{ $role.minReadySeconds }}
  selector:
    matchLabels: {{ $labels }}
  {{- if eq $name "search" }}
  # Each pod keeps its name and its volume, and so its accounts and their indexes.
  serviceName: search
  # Pods start together; an update still replaces one at a time.
  podManagementPolicy: Parallel
  # Indexes contain mail, and only a running pod deletes those of deleted accounts. They can be rebuilt.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
  {{- include "culver.claim" (dict "root" $ "name" $name "class" $role.storageClass
      "size" ($role.storage | default ($.Values.trial | ternary "5Gi" "100Gi"))) }}
  {{- else }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  {{- end }}
  template:
    metadata:
      labels: {{ $labels }}
      {{- if not $.Values.kustomize }}
      annotations: {{ merge (dict "culver.io/settings" (include "culver.checksum" $own)) $role.podAnnotations | toJson }}
      {{- end }}
    spec:
      {{- include "culver.pod" $own | nindent 6 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $role.service }}
{{- if eq $name "frontend-imap" }}
{{- include "culver.balancer" (dict "Values" $.Values "annotations" $role.serviceAnnotations) }}
{{- else if $role.callers }}
{{- include "culver.serviceAnnotations" $role }}
spec:
  # Of one family of addresses, or each pod would count twice.
  clusterIP: None
{{- else }}
{{- include "culver.serviceAnnotations" $role }}
spec:
  ipFamilyPolicy: PreferDualStack
{{- end }}
  selector: {app.kubernetes.io/component: {{ $name }}}
  ports:
    {{- range $role.ports }}
    - {name: {{ .name }}, port: {{ .service }}{{ if not $role.callers }}, targetPort: {{ .name }}{{ end }}}
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/component: {{ $name }}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: {{ $name }}}}
  policyTypes: [Ingress, Egress]
  ingress:
    {{- $ports := dict }}
    {{- range $role.ports }}
      {{- $from := default "" .from }}
      {{- $_ := set $ports $from (append (get $ports $from | default list) (dict "port" .name)) }}
    {{- end }}
    {{- range $from, $list := $ports }}
    - ports: {{ toJson $list }}
      {{- if $from }}
      from: [{namespaceSelector: {matchLabels: {culver.io/{{ $from }}: allowed}}}]
      {{- else if $role.callers }}
      from: [{podSelector: {matchLabels: {{ toJson $role.callers }}}}]
      {{- end }}
    {{- end }}
    {{- if and (eq $name "frontend-http") $.Values.console.namespace }}
    - ports: [{port: https}]
      from:
        {{- include "culver.peers" $.Values.console | nindent 8 }}
    {{- end }}
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}}]
      ports: [{port: 7143}]
    {{- if eq $name "mailbox" }}
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: search}}}]
      ports: [{port: 7144}]
    {{- end }}
    {{- range $role.egress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
---
# With fewer pods than these, "culver cluster check" and the alerts report that some are missing.
apiVersion: v1
kind: ConfigMap
metadata:
  name: culver-expected
data:
  processes: |
    {{- range $name, $role := include "culver.roles" . | fromYaml }}
    {{ $name }}: {{ $role.replicas }}
    {{- end }}
