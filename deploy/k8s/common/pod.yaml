apiVersion: apps/v1
kind: any
metadata:
  name: any
spec:
  template:
    spec:
      automountServiceAccountToken: false
      # A service named "culver-imap" would set CULVER_IMAP_PORT, and more that look like settings.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        # A group that can write the volumes and read the secrets.
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: culver
          image: culver
          # The pod's status then shows why a process has exited, such as OutOfMemoryError.
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          env:
            # Half of the memory is heap. Java would take a quarter.
            - name: CULVER_JAVA_OPTS
              value: -XX:MaxRAMPercentage=50
            - name: CULVER_MANAGEMENT_ENABLED
              value: "true"
            - name: CULVER_MANAGEMENT_ADDRESS
              value: 0.0.0.0
          ports:
            - name: management
              containerPort: 8143
          # When a node is lost, many pods start at once on the others, and take minutes until they answer. Restarting
          # them would only add work.
          startupProbe:
            httpGet:
              path: /health/liveness
              port: management
            periodSeconds: 2
            timeoutSeconds: 6
            failureThreshold: 300
          # The checks take up to 5 seconds before they report that something does not answer.
          readinessProbe:
            httpGet:
              path: /health/readiness
              port: management
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            httpGet:
              path: /health/liveness
              port: management
            periodSeconds: 10
            timeoutSeconds: 6
            failureThreshold: 6
          volumeMounts:
            - name: data
              mountPath: /var/lib/culver
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: data
          emptyDir: {}
        - name: tmp
          emptyDir: {}
