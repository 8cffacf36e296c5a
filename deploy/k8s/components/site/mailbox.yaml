apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailbox
spec:
  template:
    spec:
      containers:
        - name: culver
          env:
            - name: CULVER_SITE_ADDRESS
              value: 0.0.0.0
            - name: CULVER_SITE_PORT
              value: "7443"
          ports:
            - name: site
              containerPort: 7443
