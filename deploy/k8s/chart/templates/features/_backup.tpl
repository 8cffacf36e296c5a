{{- define "culver.backupLabels" -}}
# Not "culver": mailbox pods accept calls from pods of that name.
app.kubernetes.io/name: culver-backup
app.kubernetes.io/component: backup
{{- end }}

{{/* The spec of a pod that has the backup's storage and kubectl. Its container gets .args, and master keys if .decrypts. */}}
{{- define "culver.backupPod" -}}
{{- $v := .root.Values -}}
restartPolicy: Never
serviceAccountName: backup
enableServiceLinks: false
{{- with pick $v.all.pod "nodeSelector" "tolerations" "imagePullSecrets" }}
{{ toYaml . }}
{{- end }}
securityContext:
  runAsNonRoot: true
  # The user of Cassandra's containers: only their owner can read the files of a backup.
  {{- if not (include "culver.isOpenShift" .root) }}
  runAsUser: {{ int $v.backup.user }}
  runAsGroup: {{ int $v.backup.user }}
  {{- end }}
  seccompProfile: {type: RuntimeDefault}
initContainers:
  # Culver's image has a shell, but no kubectl.
  - name: kubectl
    image: {{ $v.backup.kubectlImage }}
    command: [sh, -c, 'cp "$(command -v kubectl)" /tools/kubectl']
    securityContext: {{ include "culver.restricted" . }}
    volumeMounts: [{name: tools, mountPath: /tools}]
containers:
  - name: culver
    image: {{ include "culver.image" .root }}
    args:
      {{- toYaml .args | nindent 6 }}
    terminationMessagePolicy: FallbackToLogsOnError
    securityContext: {{ include "culver.restricted" . }}
    env:
      - name: CASSANDRA_NAMESPACE
        value: {{ $v.cassandra.namespace }}
      - name: CASSANDRA_CONTAINER
        value: {{ $v.backup.container }}
      {{- include "culver.variables" (include "culver.cassandraKeys" .root | fromYaml) | trim | nindent 6 }}
      {{- if .decrypts }}
      - name: CULVER_MAILBOX_MASTER_KEYS
        value: /etc/culver/secrets/master-keys
      {{- end }}
    # A quarter of the limit is heap. The rest is for up to 64 processes of kubectl.
    resources: {requests: {cpu: 200m, memory: 512Mi}, limits: {memory: 4Gi}}
    volumeMounts:
      - {name: storage, mountPath: /backup}
      - {name: tools, mountPath: /tools}
      - {name: script, mountPath: /etc/culver/backup}
      - {name: config, mountPath: /etc/culver/config}
      - {name: secrets, mountPath: /etc/culver/secrets}
      - {name: data, mountPath: /var/lib/culver}
      - {name: tmp, mountPath: /tmp}
volumes:
  # The same storage that Cassandra's pods have at /backup.
  - {name: storage, persistentVolumeClaim: {claimName: {{ $v.backup.claim }}}}
  - {name: tools, emptyDir: {}}
  - {name: script, configMap: {name: backup}}
  - {name: config, configMap: {name: culver}}
  # Without the keys of credentials, which must stay apart from backups.
  - name: secrets
    secret:
      secretName: {{ $v.secret }}
      optional: true
      items:
        - {key: cassandra-password, path: cassandra-password}
        - {key: cassandra-authority.pem, path: cassandra-authority.pem}
        {{- if .decrypts }}
        - {key: master-keys, path: master-keys}
        {{- end }}
  - {name: data, emptyDir: {}}
  - {name: tmp, emptyDir: {}}
{{- end }}

{{/* Moves the container of such a .pod into Cassandra's image, whose program opens backups. Culver is then in /tools/culver. */}}
{{- define "culver.inCassandraImage" -}}
{{- $job := first .pod.containers }}
{{- $tools := list (dict "name" "tools" "mountPath" "/tools") }}
{{- $copy := dict "name" "copy" "command" (list "cp" "-R" "--preserve=timestamps" "/opt/culver" "/tools/") "volumeMounts" $tools }}
{{- $_ := set .pod "initContainers" (append .pod.initContainers (merge $copy (pick $job "image" "securityContext"))) }}
{{- $_ = set $job "image" .root.Values.cassandra.image }}
{{- $_ = set $job "workingDir" "/tmp" }}
{{- end }}
