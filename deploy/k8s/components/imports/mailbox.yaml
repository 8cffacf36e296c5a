apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailbox
spec:
  template:
    spec:
      initContainers:
        # The mount below would create both directories for root, and Culver could not write its data directory.
        - name: directories
          image: culver
          command: [mkdir, -p, -m, "700", /var/lib/culver/data, /imports/migration]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/culver
            - name: imports
              mountPath: /imports
      containers:
        - name: culver
          volumeMounts:
            - name: imports
              mountPath: /var/lib/culver/data/migration
              subPath: migration
      volumes:
        - name: imports
          persistentVolumeClaim:
            claimName: imports
