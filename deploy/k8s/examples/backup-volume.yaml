# The storage for backups, in Culver's namespace. Cassandra's pods need the same at /backup, by a volume of their own.
apiVersion: v1
kind: PersistentVolume
metadata:
  name: culver-backup
spec:
  # With Delete, the backups would be lost together with the namespace.
  persistentVolumeReclaimPolicy: Retain
  storageClassName: ""
  capacity: {storage: 20Ti}
  accessModes: [ReadWriteMany]
  mountOptions: [noac]
  nfs: {server: nfs.example.org, path: /backup}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backup
spec:
  volumeName: culver-backup
  storageClassName: ""
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 20Ti}}
