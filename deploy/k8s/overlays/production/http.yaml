# Serves the HTTP API and the console.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend-http
spec:
  replicas: 3
