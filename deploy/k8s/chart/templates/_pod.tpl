{{- define "culver.restricted" -}}
{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}

{{/* What each pod's spec has. */}}
{{- define "culver.podBasics" }}
automountServiceAccountToken: false
# A service named "culver-imap" would set CULVER_IMAP_PORT, and more that look like settings.
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- if not (include "culver.isOpenShift" .) }}
  # A group that can write the volumes and read the secrets.
  fsGroup: 10001
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* The same with all.pod, for pods that have no role. .own has further fields. */}}
{{- define "culver.otherPod" -}}
{{ mergeOverwrite (include "culver.podBasics" .root | fromYaml) (deepCopy .root.Values.all.pod) (default dict .own) | toYaml }}
{{- end }}

{{/* The volume of the certificate .name. */}}
{{- define "culver.certificate" }}
  secret:
  {{- if .root.Values.trial }}
    secretName: culver-trial
    items: [{key: {{ .name }}.crt, path: tls.crt}, {key: {{ .name }}.key, path: tls.key}, {key: ca.crt, path: ca.crt}]
  {{- else }}
    secretName: {{ .name }}-certificate
  {{- end }}
{{- end }}

{{/* The volumes of .role, each with its mountPath. */}}
{{- define "culver.volumes" }}
{{- $v := .root.Values }}
{{- $name := .role.name }}
- {name: data, mountPath: /var/lib/culver, emptyDir: {}}
- {name: tmp, mountPath: /tmp, emptyDir: {}}
{{- if eq $name "search" }}
- {name: workers, mountPath: /dev/shm, emptyDir: {medium: Memory, sizeLimit: 512Mi}}
{{- end }}
- {name: config, mountPath: /etc/culver/config, configMap: {name: culver}}
- name: services
  mountPath: /etc/culver/services
  {{- include "culver.certificate" (dict "root" .root "name" $name) }}
{{- if and (eq $name "frontend-http") $v.console.host (not $v.trial) }}
- name: http
  mountPath: /etc/culver/http
  {{- include "culver.certificate" (dict "root" .root "name" (empty $v.console.gateway | ternary "http" "gateway")) }}
{{- else if not .role.callers }}
- name: imap
  mountPath: /etc/culver/imap
  {{- include "culver.certificate" (dict "root" .root "name" "imap") }}
{{- end }}
{{- if eq $name "mailbox" }}
- {name: expected, mountPath: /etc/culver/expected, configMap: {name: culver-expected}}
- name: secrets
  mountPath: /etc/culver/secrets
  {{- if $v.trial }}
  secret: {secretName: culver-trial, items: [{key: credential-keys, path: credential-keys}]}
  {{- else }}
  secret: {secretName: {{ $v.secret }}}
  {{- end }}
{{- if and $v.bucket.name (include "culver.bucketRole" .root) }}
- {name: bucket, mountPath: /etc/culver/bucket, projected: {sources: [{serviceAccountToken: {path: token, audience: sts.amazonaws.com}}]}}
{{- else if $v.bucket.name }}
- {name: bucket, mountPath: /etc/culver/bucket, secret: {secretName: {{ $v.bucket.secret | default $v.secret }}}}
{{- end }}
{{- if $v.rspamd.url }}
- {name: rspamd, mountPath: /etc/culver/rspamd, secret: {secretName: {{ $v.rspamd.secret | default $v.secret }}}}
{{- end }}
{{- if $v.imports.storageClass }}
- {name: imports, mountPath: /var/lib/culver/data/migration, subPath: migration, persistentVolumeClaim: {claimName: imports}}
{{- end }}
{{- end }}
{{- end }}

{{- define "culver.container" }}
{{- $v := .root.Values }}
- name: culver
  image: {{ include "culver.image" .root }}
  args: [serve, --role={{ .role.name }}, --config=/etc/culver/config/culver.yml]
  # The pod's status then shows why a process has exited, such as OutOfMemoryError.
  terminationMessagePolicy: FallbackToLogsOnError
  securityContext: {{ include "culver.restricted" . }}
  env:
    {{- include "culver.env" . | indent 4 }}
  ports:
    - {name: management, containerPort: 8143}
    {{- range .role.ports }}
    - {name: {{ .name }}, containerPort: {{ .pod }}}
    {{- end }}
    {{- if and (eq .role.name "frontend-imap") $v.jmap.host }}
    - {name: jmap, containerPort: 1444}
    {{- end }}
    {{- if and (eq .role.name "mailbox") $v.standby.networks }}
    - {name: site, containerPort: 7443}
    {{- end }}
  # When a node is lost, many pods start at once on the others, and take minutes. Restarting them would only add work.
  startupProbe: {httpGet: {path: /health/liveness, port: management}, periodSeconds: 2, timeoutSeconds: 6, failureThreshold: 300}
  # The checks take up to 5 seconds before they report that something does not answer.
  readinessProbe: {httpGet: {path: /health/readiness, port: management}, periodSeconds: 5, timeoutSeconds: 6}
  livenessProbe: {httpGet: {path: /health/liveness, port: management}, periodSeconds: 10, timeoutSeconds: 6, failureThreshold: 6}
  {{- with .role.preStopSeconds }}
  lifecycle: {preStop: {sleep: {seconds: {{ . }}}}}
  {{- end }}
  resources: {{ toJson .role.resources }}
  volumeMounts:
    {{- range include "culver.volumes" . | fromYamlArray }}
    - {{ pick . "name" "mountPath" "subPath" | toJson }}
    {{- end }}
    {{- range .role.volumeMounts }}
    - {{ toJson . }}
    {{- end }}
{{- end }}

{{- define "culver.plainPod" }}
{{- $isStrict := and .root.Values.zones (has .role.name (list "mailbox" "frontend-imap")) }}
{{- include "culver.podBasics" .root }}
terminationGracePeriodSeconds: {{ .role.graceSeconds }}
topologySpreadConstraints:
  {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
  - topologyKey: {{ . }}
    maxSkew: 1
    labelSelector: {matchLabels: {app.kubernetes.io/name: culver}}
    matchLabelKeys: [app.kubernetes.io/component, pod-template-hash]
    {{- if and $isStrict (hasSuffix "zone" .) }}
    whenUnsatisfiable: DoNotSchedule
    # A zone whose nodes are lost or drained does not count, so its pods are replaced in the others.
    nodeTaintsPolicy: Honor
    {{- else }}
    whenUnsatisfiable: ScheduleAnyway
    {{- end }}
  {{- end }}
# Pods hold nothing that the store lacks, so those of a lost node are evicted after half a minute, not after five.
tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
{{- if and (eq .role.name "mailbox") .root.Values.imports.storageClass }}
initContainers:
  # The mount would create both directories for root, and Culver could not write its data directory.
  - name: directories
    image: {{ include "culver.image" .root }}
    command: [mkdir, -p, -m, "700", /var/lib/culver/data, /imports/migration]
    securityContext: {{ include "culver.restricted" . }}
    volumeMounts: [{name: data, mountPath: /var/lib/culver}, {name: imports, mountPath: /imports}]
{{- end }}
containers:
  {{- include "culver.container" . | indent 2 }}
volumes:
  {{- range concat (include "culver.volumes" . | fromYamlArray) .role.volumes }}
  - {{ omit . "mountPath" "subPath" | toJson }}
  {{- end }}
{{- end }}

{{/* The spec of the pods of .role. */}}
{{- define "culver.pod" -}}
{{- $pod := include "culver.plainPod" . | fromYaml -}}
{{- with $pod.Error }}{{ fail . }}{{ end -}}
{{ mergeOverwrite $pod .role.pod | toYaml }}
{{- end }}

{{/* A trial has other volumes, so this cause is named before their sizes. Hooks refuse the same where nothing can be looked up. */}}
{{- define "culver.sameKind" }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace "search" }}
  {{- $wasTrial := contains "\"culver-trial\"" (toJson .spec.template.spec.volumes) }}
  {{- if ne $wasTrial $.Values.trial }}
    {{- fail (printf "trial=%v is refused: this release runs with trial=%v" $.Values.trial $wasTrial) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The volumes of the StatefulSet .name. Kubernetes would refuse a change only after Helm has replaced other pods. */}}
{{- define "culver.claim" }}
{{- include "culver.sameKind" .root }}
{{- with lookup "apps/v1" "StatefulSet" .root.Release.Namespace .name }}
  {{- $claim := (first .spec.volumeClaimTemplates).spec }}
  {{- if ne $claim.resources.requests.storage $.size }}
    {{- fail (printf "%s.storage cannot change: keep %s, and enlarge the volume claims" $.name $claim.resources.requests.storage) }}
  {{- end }}
  {{- if ne (default "" $claim.storageClassName) $.class }}
    {{- fail (printf "%s.storageClass cannot change: keep '%s'" $.name (default "" $claim.storageClassName)) }}
  {{- end }}
{{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .class }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .size }}}}
{{- end }}
