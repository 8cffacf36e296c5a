# The HTTP API and the console. It has no pods unless an overlay gives it some, and a certificate.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend-http
  labels: &labels
    app.kubernetes.io/name: culver
    app.kubernetes.io/component: frontend-http
spec:
  replicas: 0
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
          args: [serve, --role=frontend-http, --config=/etc/culver/config/culver.yml]
          env:
            - name: CULVER_HTTP_ADDRESS
              value: 0.0.0.0
            - name: CULVER_HTTP_CERTIFICATE
              value: /etc/culver/imap/tls.crt
            - name: CULVER_HTTP_KEY
              value: /etc/culver/imap/tls.key
          ports:
            - name: https
              containerPort: 1443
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
            secretName: frontend-http-certificate
        - name: imap
          secret:
            secretName: imap-certificate
---
apiVersion: v1
kind: Service
metadata:
  name: http
spec:
  selector:
    app.kubernetes.io/component: frontend-http
  ports:
    - name: https
      port: 443
      targetPort: https
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: frontend-http
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: frontend-http
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: frontend-http
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: frontend-http
  policyTypes: [Ingress, Egress]
  ingress:
    # Panels, and the ingress controller through which users reach the console.
    - from:
        - namespaceSelector:
            matchLabels:
              culver.io/http: allowed
      ports:
        - port: https
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: mailbox
      ports:
        - port: 7143
