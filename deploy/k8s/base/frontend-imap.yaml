apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend-imap
  labels: &labels
    app.kubernetes.io/name: culver
    app.kubernetes.io/component: frontend-imap
spec:
  # Until other processes, or the load balancer, have found a new pod.
  minReadySeconds: 20
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      terminationGracePeriodSeconds: 240
      containers:
        - name: culver
          args: [serve, --role=frontend-imap, --config=/etc/culver/config/culver.yml]
          env:
            - name: CULVER_IMAP_ADDRESS
              value: 0.0.0.0
            - name: CULVER_IMAP_CERTIFICATE
              value: /etc/culver/imap/tls.crt
            - name: CULVER_IMAP_KEY
              value: /etc/culver/imap/tls.key
            # 10,000 connections, at 50 a second.
            - name: CULVER_IMAP_DRAIN_SECONDS
              value: "200"
            - name: CULVER_POP3_ENABLED
              value: "true"
            - name: CULVER_SIEVE_ENABLED
              value: "true"
          ports:
            - name: imap
              containerPort: 1143
            - name: imaps
              containerPort: 1993
            - name: pop3
              containerPort: 1110
            - name: pop3s
              containerPort: 1995
            - name: sieve
              containerPort: 4190
          # First, the load balancer stops sending clients. Then, they are disconnected within CULVER_IMAP_DRAIN_SECONDS.
          lifecycle:
            preStop:
              sleep:
                seconds: 10
          resources:
            requests:
              cpu: 500m
              memory: 2Gi
            limits:
              memory: 2Gi
          volumeMounts:
            - name: imap
              mountPath: /etc/culver/imap
      volumes:
        - name: services
          secret:
            secretName: frontend-imap-certificate
        - name: imap
          secret:
            secretName: imap-certificate
---
apiVersion: v1
kind: Service
metadata:
  name: imap
spec:
  selector:
    app.kubernetes.io/component: frontend-imap
  ports:
    - name: imap
      port: 143
      targetPort: imap
    - name: imaps
      port: 993
      targetPort: imaps
    - name: pop3
      port: 110
      targetPort: pop3
    - name: pop3s
      port: 995
      targetPort: pop3s
    - name: sieve
      port: 4190
      targetPort: sieve
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: frontend-imap
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: frontend-imap
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: frontend-imap
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: frontend-imap
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - port: imap
        - port: imaps
        - port: pop3
        - port: pop3s
        - port: sieve
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: mailbox
      ports:
        - port: 7143
