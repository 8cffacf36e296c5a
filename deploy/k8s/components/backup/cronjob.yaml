# deploy/k8s/render writes this file from chart/templates/features/backup.yaml.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: backup
  labels:
    # Not "culver": mailbox pods accept calls from pods of that name.
    app.kubernetes.io/name: culver-backup
    app.kubernetes.io/component: backup
spec:
  schedule: "0 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # Each attempt copies only what the earlier ones have not.
      backoffLimit: 6
      # Cassandra deletes the snapshots after seven days.
      activeDeadlineSeconds: 604800
      template:
        metadata:
          labels:
            # Not "culver": mailbox pods accept calls from pods of that name.
            app.kubernetes.io/name: culver-backup
            app.kubernetes.io/component: backup
        spec:
          restartPolicy: Never
          serviceAccountName: backup
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            # The user of Cassandra's containers: only their owner can read the files of a backup.
            runAsUser: 999
            runAsGroup: 999
            seccompProfile: {type: RuntimeDefault}
          initContainers:
            # Culver's image has a shell, but no kubectl.
            - name: kubectl
              image: registry.example.org/kubectl:1.30
              command: [sh, -c, 'cp "$(command -v kubectl)" /tools/kubectl']
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              volumeMounts: [{name: tools, mountPath: /tools}]
          containers:
            - name: culver
              image: culver
              args:
                - backup
                - --config=/etc/culver/config/culver.yml
                - --on=sh /etc/culver/backup/on-node {}
                - --shared
                - --keep=7
                - /backup/culver
              terminationMessagePolicy: FallbackToLogsOnError
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              env:
                - name: CASSANDRA_NAMESPACE
                  value: cassandra
                - name: CASSANDRA_CONTAINER
                  value: cassandra
                - name: CULVER_CASSANDRA_AUTHORITY
                  value: "/etc/culver/secrets/cassandra-authority.pem"
                - name: CULVER_CASSANDRA_PASSWORD_FILE
                  value: "/etc/culver/secrets/cassandra-password"
                - name: CULVER_STORE
                  value: "cassandra"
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
            - {name: storage, persistentVolumeClaim: {claimName: backup}}
            - {name: tools, emptyDir: {}}
            - {name: script, configMap: {name: backup}}
            - {name: config, configMap: {name: culver}}
            # Without the keys of credentials, which must stay apart from backups.
            - name: secrets
              secret:
                secretName: mailbox
                optional: true
                items:
                  - {key: cassandra-password, path: cassandra-password}
                  - {key: cassandra-authority.pem, path: cassandra-authority.pem}
            - {name: data, emptyDir: {}}
            - {name: tmp, emptyDir: {}}
