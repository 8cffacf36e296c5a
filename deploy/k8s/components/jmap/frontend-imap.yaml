apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend-imap
spec:
  template:
    spec:
      containers:
        - name: culver
          env:
            - name: CULVER_JMAP_ENABLED
              value: "true"
          ports:
            - name: jmap
              containerPort: 1444
