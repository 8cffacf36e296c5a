# A deployment starts a new pod before it stops an old one.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: any
spec:
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
