# deploy/k8s/render writes this file from chart/templates/features/load.yaml.
apiVersion: batch/v1
kind: Job
metadata:
  name: load
spec:
  completionMode: Indexed
  # Both, and the number in --part, are the number of parts.
  completions: 2
  parallelism: 2
  # A part that meets refusals exits with 1. It is not repeated, and the others continue.
  backoffLimitPerIndex: 0
  template:
    metadata:
      labels:
        # Not "culver": pods of that name may reach the mailbox nodes.
        app.kubernetes.io/name: culver-load
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: load
          image: culver-load
          args:
            - --server
            - imaps://imap
            - --lmtp
            - lmtp://lmtp
            # The name in the clients' certificate, which is verified.
            - --name
            - imap.example.org
            # If no public authority has issued it, add its authority to the secret "load":
            # - --authority
            # - /etc/culver/load/authority.pem
            - --key
            - /etc/culver/load/accounts.key
            - --part
            - $(PART)/2
            - --seconds
            - "600"
          env:
            - name: PART
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['batch.kubernetes.io/job-completion-index']
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 1Gi
          volumeMounts:
            - name: load
              mountPath: /etc/culver/load
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: load
          secret:
            secretName: load
        - name: tmp
          emptyDir: {}
