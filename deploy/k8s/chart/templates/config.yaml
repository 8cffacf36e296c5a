apiVersion: v1
kind: ConfigMap
metadata:
  name: culver
data:
  culver.yml: |
    {{- include "culver.yml" . | nindent 4 }}
---
# By this name, the check finds mailbox pods that use this file, also while they wait for Cassandra.
apiVersion: v1
kind: Service
metadata:
  name: mailbox-all
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: mailbox}
  ports: [{name: mailbox, port: 7143}]
