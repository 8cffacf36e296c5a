{{/* The metadata of the hook .name, which runs at the events .at. */}}
{{- define "culver.hook" -}}
metadata:
  name: {{ .name }}
  annotations:
    helm.sh/hook: {{ .at }}
    helm.sh/hook-weight: {{ .weight | default 0 | quote }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- if .weight }}
    helm.sh/hook-output-log-policy: hook-failed{{ if eq .at "test" }},hook-succeeded{{ end }}
    {{- end }}
{{- end }}

{{/* A Job that runs the class .main of the image with .args, and has the rights .rules for as long as it runs. */}}
{{- define "culver.hookJob" -}}
apiVersion: v1
kind: ServiceAccount
{{ include "culver.hook" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "culver.hook" . }}
rules: {{ toJson .rules }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "culver.hook" . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .name }}}
subjects: [{kind: ServiceAccount, name: {{ .name }}, namespace: {{ .root.Release.Namespace | quote }}}]
---
# The namespace may deny everything, and the address of the API server is not known here.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "culver.hook" . }}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: {{ .name }}}}
  policyTypes: [Egress]
  egress: [{}]
---
apiVersion: batch/v1
kind: Job
{{ include "culver.hook" (merge (dict "weight" (.jobWeight | default 1)) (pick . "name" "at")) }}
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels: {app.kubernetes.io/name: {{ .name }}}
    spec:
      {{- $own := dict "restartPolicy" "Never" "serviceAccountName" .name "automountServiceAccountToken" true }}
      {{- include "culver.otherPod" (dict "root" .root "own" $own) | nindent 6 }}
      containers:
        - name: hook
          image: {{ include "culver.hookImage" .root }}
          command: [/opt/culver/runtime/bin/java, "-XX:TieredStopAtLevel=1", -cp, /opt/culver/app/culver-standalone.jar]
          args: {{ prepend (default list .args) (print "io.culver.standalone.kubernetes." .main) | toJson }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {{ include "culver.restricted" . }}
          resources: {requests: {cpu: 10m, memory: 128Mi}, limits: {memory: 512Mi}}
          volumeMounts: [{name: tmp, mountPath: /tmp}, {name: files, mountPath: /etc/culver/files}]
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: files, {{ .files | default "emptyDir: {}" }}}
{{- end }}
