{{- if .Values.backup.claim }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
  labels: &labels
    # Not "culver": mailbox pods accept calls from pods of that name.
    app.kubernetes.io/name: culver-backup
    app.kubernetes.io/component: backup
spec:
  schedule: {{ quote .Values.backup.schedule }}
  {{- if .Values.backup.suspend }}
  suspend: true
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # Each attempt copies only what the earlier ones have not.
      backoffLimit: 6
      # Cassandra deletes the snapshots after seven days.
      activeDeadlineSeconds: 604800
      template:
        metadata:
          labels: *labels
        spec:
          restartPolicy: Never
          serviceAccountName: backup
          enableServiceLinks: false
          {{- with pick .Values.all.pod "nodeSelector" "tolerations" "imagePullSecrets" }}
          {{- toYaml . | nindent 10 }}
          {{- end }}
          securityContext:
            runAsNonRoot: true
            # The user of Cassandra's containers: only their owner can read the files of a backup.
            {{- if not (include "culver.isOpenShift" .) }}
            runAsUser: {{ int .Values.backup.user }}
            runAsGroup: {{ int .Values.backup.user }}
            {{- end }}
            seccompProfile:
              type: RuntimeDefault
          initContainers:
            # Culver's image has a shell, but no kubectl.
            - name: kubectl
              image: {{ .Values.backup.kubectlImage }}
              command: [sh, -c, 'cp "$(command -v kubectl)" /tools/kubectl']
              securityContext: &restricted
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - name: tools
                  mountPath: /tools
          containers:
            - name: culver
              image: {{ include "culver.image" . }}
              args:
                - backup
                - --config=/etc/culver/config/culver.yml
                - --on=sh /etc/culver/backup/on-node {}
                - --shared
                - --keep={{ .Values.backup.keep }}
                - {{ .Values.backup.directory }}
              terminationMessagePolicy: FallbackToLogsOnError
              securityContext: *restricted
              env:
                - name: CASSANDRA_NAMESPACE
                  value: {{ .Values.cassandra.namespace }}
                - name: CASSANDRA_CONTAINER
                  value: {{ .Values.backup.container }}
                {{- $keys := include "culver.cassandraKeys" . | fromYaml }}
                {{- include "culver.variables" $keys | trim | nindent 16 }}
              resources:
                requests:
                  cpu: 200m
                  memory: 512Mi
                # A quarter is heap. The rest is for up to 64 processes of kubectl.
                limits:
                  memory: 4Gi
              volumeMounts:
                - name: storage
                  mountPath: /backup
                - name: tools
                  mountPath: /tools
                - name: script
                  mountPath: /etc/culver/backup
                - name: config
                  mountPath: /etc/culver/config
                - name: secrets
                  mountPath: /etc/culver/secrets
                - name: data
                  mountPath: /var/lib/culver
                - name: tmp
                  mountPath: /tmp
          volumes:
            # The same storage that Cassandra's pods have at /backup.
            - name: storage
              persistentVolumeClaim:
                claimName: {{ .Values.backup.claim }}
            - name: tools
              emptyDir: {}
            - name: script
              configMap:
                name: backup
            - name: config
              configMap:
                name: culver
            # Without the keys of credentials, which must stay apart from backups.
            - name: secrets
              secret:
                secretName: {{ .Values.secret }}
                optional: true
                items:
                  - {key: cassandra-password, path: cassandra-password}
                  - {key: cassandra-authority.pem, path: cassandra-authority.pem}
            - name: data
              emptyDir: {}
            - name: tmp
              emptyDir: {}
{{- end }}
