apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: bucket
spec:
  secretStoreRef:
    kind: ClusterSecretStore
    name: culver
  data:
    - secretKey: access-key
      remoteRef:
        key: culver/bucket-access-key
    - secretKey: secret-key
      remoteRef:
        key: culver/bucket-secret-key
