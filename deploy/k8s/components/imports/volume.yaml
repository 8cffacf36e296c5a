apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: imports
spec:
  storageClassName: shared
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 10Gi
