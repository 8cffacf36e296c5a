# deploy/k8s/render writes this file from chart/templates/certificates.yaml.
# The certificate for clients. Its issuer must solve DNS-01, as the load balancer has no port 80.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: imap
spec:
  secretName: imap-certificate
  dnsNames: ["imap.example.org"]
  issuerRef: {kind: ClusterIssuer, name: letsencrypt}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: authority
spec:
  secretName: authority
  commonName: culver
  isCA: true
  duration: 87600h
  # With a new key, roles whose certificates are renewed at different times would not trust each other.
  privateKey: {algorithm: ECDSA, rotationPolicy: Never}
  issuerRef: {name: self-signed}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: frontend-http
spec:
  secretName: frontend-http-certificate
  uris: ["spiffe://culver/frontend-http"]
  usages: [digital signature, client auth, server auth]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {name: authority}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: frontend-imap
spec:
  secretName: frontend-imap-certificate
  uris: ["spiffe://culver/frontend-imap"]
  usages: [digital signature, client auth, server auth]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {name: authority}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lmtp
spec:
  secretName: lmtp-certificate
  uris: ["spiffe://culver/lmtp"]
  usages: [digital signature, client auth, server auth]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {name: authority}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: mailbox
spec:
  secretName: mailbox-certificate
  uris: ["spiffe://culver/mailbox"]
  usages: [digital signature, client auth, server auth]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {name: authority}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: search
spec:
  secretName: search-certificate
  uris: ["spiffe://culver/search"]
  usages: [digital signature, client auth, server auth]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {name: authority}
---
# An authority of its own, with which Culver's processes trust each other. Each certificate names the role of its owner.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: authority
spec:
  ca: {secretName: authority}
