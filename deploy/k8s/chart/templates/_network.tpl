{{/* The peers of a network policy, from .namespace and .networks. */}}
{{- define "culver.peers" -}}
{{- $peers := list -}}
{{- with .namespace -}}
  {{- $peers = append $peers (dict "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" .))) -}}
{{- end -}}
{{- range .networks -}}
  {{- $peers = append $peers (dict "ipBlock" (dict "cidr" .)) -}}
{{- end -}}
{{- toYaml $peers -}}
{{- end }}

{{/* A rule for egress to .to: at its port, and at those that the URLs or contact points in .addresses name. */}}
{{- define "culver.rule" -}}
{{- $ports := list (int .to.port) -}}
{{- range splitList "," (default "" .addresses) -}}
  {{- $host := regexReplaceAll "^\\w+://|/.*" (trim .) "" -}}
  {{- $port := regexFind ":[0-9]+$" $host | trimPrefix ":" | default (hasPrefix "http://" . | ternary "80" "") -}}
  {{- $port = $port | default (hasPrefix "https://" . | ternary "443" "") -}}
  {{- with $port }}{{ $ports = append $ports (int .) }}{{ end -}}
{{- end -}}
- to:
    {{- include "culver.peers" .to | nindent 4 }}
  ports: [{port: {{ uniq $ports | join "}, {port: " }}}]
{{- end }}

{{- define "culver.toCassandra" -}}
{{- $points := get (include "culver.keys" .Values.config | fromYaml) "cassandra.contact-points" -}}
{{- $to := .Values.trial | ternary (dict "namespace" .Release.Namespace "port" 9042) .Values.cassandra -}}
{{ include "culver.rule" (dict "to" $to "addresses" $points) }}
{{- end }}

{{- define "culver.toBucket" -}}
{{- $tokens := get (include "culver.keys" .Values.config | fromYaml) "objects.sts-endpoint" -}}
{{ include "culver.rule" (dict "to" .Values.bucket "addresses" (print .Values.bucket.endpoint "," $tokens)) }}
{{- end }}

{{/* The policy .name, which gives mailbox pods the .rule for egress. */}}
{{- define "culver.egress" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .name }}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}
  policyTypes: [Egress]
  egress:
    {{- .rule | nindent 4 }}
{{- end }}

{{/* DNS may be pods, a process of the node, or outside the cluster. OpenShift's pods listen on 5353. */}}
{{- define "culver.dns" -}}
- ports:
  {{- range include "culver.isOpenShift" . | empty | ternary (list 53) (list 53 5353) }}
    - {port: {{ . }}, protocol: UDP}
    - {port: {{ . }}, protocol: TCP}
  {{- end }}
{{- end }}

{{/* The end of the metadata of a public service, and the beginning of its spec. */}}
{{- define "culver.balancer" }}
{{- $balancer := .Values.balancer }}
{{- $type := .Values.trial | ternary "ClusterIP" $balancer.type }}
{{- $annotations := merge dict (default dict .annotations) $balancer.annotations }}
{{- if $balancer.aws }}
  {{- range $name, $value := dict "type" "external" "scheme" "internet-facing" "nlb-target-type" "instance" }}
    {{- $_ := merge $annotations (dict (print "service.beta.kubernetes.io/aws-load-balancer-" $name) $value) }}
  {{- end }}
{{- end }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  ipFamilyPolicy: PreferDualStack
  {{- if ne $type "ClusterIP" }}
  type: {{ $type }}
  # Keeps the client's address.
  externalTrafficPolicy: Local
  {{- end }}
{{- end }}

{{- define "culver.serviceAnnotations" }}
  {{- with .serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
{{- end }}
