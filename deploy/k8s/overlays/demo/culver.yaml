apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: culver
  labels: &labels
    app.kubernetes.io/name: culver
spec:
  serviceName: culver
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: culver
          args: [demo, --address=0.0.0.0, --http-port=1443, --data=data, --account=demo, --password=secret]
          ports:
            - name: imap
              containerPort: 1143
            - name: imaps
              containerPort: 1993
            - name: https
              containerPort: 1443
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
            limits:
              memory: 2Gi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: culver
spec:
  selector:
    app.kubernetes.io/name: culver
  ports:
    - name: imap
      port: 143
      targetPort: imap
    - name: imaps
      port: 993
      targetPort: imaps
    - name: https
      port: 443
      targetPort: https
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: clients
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: culver
  ingress:
    - ports:
        - port: imap
        - port: imaps
        - port: https
