{{- if .Values.issuer }}
# The certificate for clients. Its issuer must solve DNS-01, as the load balancer has no port 80.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: imap
spec:
  secretName: imap-certificate
  dnsNames: {{ list .Values.host .Values.jmap.host | compact | uniq | toJson }}
  issuerRef: {kind: ClusterIssuer, name: {{ .Values.issuer }}}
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
kind: Issuer
metadata:
  name: authority
spec:
  ca: {secretName: authority}
{{- range include "culver.roles" . | fromYaml }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ .name }}
spec:
  secretName: {{ .name }}-certificate
  uris: ["spiffe://culver/{{ .name }}"]
  usages: [digital signature, client auth, server auth]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {name: authority}
{{- end }}
{{- end }}
