apiVersion: apps/v1
kind: Deployment
metadata:
  name: lmtp
  labels: &labels
    app.kubernetes.io/name: culver
    app.kubernetes.io/component: lmtp
spec:
  # Until other processes, or the load balancer, have found a new pod.
  minReadySeconds: 20
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: culver
          args: [serve, --role=lmtp, --config=/etc/culver/config/culver.yml]
          env:
            - name: CULVER_LMTP_ADDRESS
              value: 0.0.0.0
            - name: CULVER_AUTH_ENABLED
              value: "true"
            - name: CULVER_AUTH_ADDRESS
              value: 0.0.0.0
            - name: CULVER_LOOKUP_ENABLED
              value: "true"
            - name: CULVER_LOOKUP_ADDRESS
              value: 0.0.0.0
            - name: CULVER_IMAP_CERTIFICATE
              value: /etc/culver/imap/tls.crt
            - name: CULVER_IMAP_KEY
              value: /etc/culver/imap/tls.key
          ports:
            - name: lmtp
              containerPort: 1024
            - name: auth
              containerPort: 1026
            - name: lookup
              containerPort: 1027
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            requests:
              cpu: 250m
              memory: 768Mi
            limits:
              memory: 768Mi
          volumeMounts:
            - name: imap
              mountPath: /etc/culver/imap
      volumes:
        - name: services
          secret:
            secretName: lmtp-certificate
        - name: imap
          secret:
            secretName: imap-certificate
---
apiVersion: v1
kind: Service
metadata:
  name: lmtp
spec:
  selector:
    app.kubernetes.io/component: lmtp
  ports:
    - name: lmtp
      port: 1024
      targetPort: lmtp
    - name: auth
      port: 1026
      targetPort: auth
    - name: lookup
      port: 1027
      targetPort: lookup
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lmtp
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: lmtp
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lmtp
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: lmtp
  policyTypes: [Ingress, Egress]
  ingress:
    # Any program that reaches this port can send mail to all users.
    - from:
        - namespaceSelector:
            matchLabels:
              culver.io/delivery: allowed
      ports:
        - port: lmtp
    # Any program that reaches these ports can try passwords without delay, and find out which users exist.
    - from:
        - namespaceSelector:
            matchLabels:
              culver.io/questions: allowed
      ports:
        - port: auth
        - port: lookup
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: mailbox
      ports:
        - port: 7143
