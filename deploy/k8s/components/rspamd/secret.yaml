apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: rspamd
spec:
  secretStoreRef:
    kind: ClusterSecretStore
    name: culver
  data:
    - secretKey: password
      remoteRef:
        key: culver/rspamd-password
