# Serves the HTTP API and the console: leaves the number of pods, which is 0 in the base, to the autoscaler.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend-http
spec:
  replicas: null
