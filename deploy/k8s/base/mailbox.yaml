apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailbox
  labels: &labels
    app.kubernetes.io/name: culver
    app.kubernetes.io/component: mailbox
spec:
  # 20 seconds until all processes have found a new pod by DNS, and 60 in which it takes its accounts.
  minReadySeconds: 80
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      # 20 seconds to hand accounts over, 10 for running calls, and the rest for checkpoints.
      terminationGracePeriodSeconds: 90
      containers:
        - name: culver
          args: [serve, --role=mailbox, --config=/etc/culver/config/culver.yml]
          env:
            - name: CULVER_MAILBOX_ADDRESS
              value: 0.0.0.0
            # 1.2 GiB of the heap of 3 GiB: 1,800 accounts of 10,000 messages.
            - name: CULVER_MAILBOX_ACCOUNT_HEAP_PERCENT
              value: "40"
            - name: CULVER_MAILBOX_CREDENTIAL_KEYS
              value: /etc/culver/secrets/credential-keys
            - name: CULVER_CASSANDRA_PASSWORD_FILE
              value: /etc/culver/secrets/cassandra-password
            - name: CULVER_CASSANDRA_AUTHORITY
              value: /etc/culver/secrets/cassandra-authority.pem
          ports:
            - name: mailbox
              containerPort: 7143
          resources:
            requests:
              cpu: "1"
              memory: 6Gi
              # For the files of running imports and exports.
              ephemeral-storage: 5Gi
            limits:
              memory: 6Gi
          volumeMounts:
            - name: secrets
              mountPath: /etc/culver/secrets
      volumes:
        - name: services
          secret:
            secretName: mailbox-certificate
        # The password and the authority of Cassandra, and the keys that encrypt app passwords.
        - name: secrets
          secret:
            secretName: mailbox
---
# Without an address of its own: callers look up all pods, and choose one for each account.
apiVersion: v1
kind: Service
metadata:
  name: mailbox
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/component: mailbox
  ports:
    - name: mailbox
      port: 7143
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mailbox
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: mailbox
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mailbox
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: mailbox
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: culver
      ports:
        - port: mailbox
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: mailbox
      ports:
        - port: 7143
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: search
      ports:
        - port: 7144
