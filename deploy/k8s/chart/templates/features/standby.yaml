{{- if .Values.standby.networks }}
# The policy names the addresses of the other site. The load balancer must pass TLS through.
apiVersion: v1
kind: Service
metadata:
  name: site
  {{- include "culver.balancer" . }}
  # A pod that starts must hear of a promotion before it is ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: mailbox
  ports:
    - name: site
      port: 7443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: site
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: mailbox
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        {{- include "culver.peers" .Values.standby | nindent 8 }}
      ports:
        - port: 7443
  egress:
    - to:
        {{- include "culver.peers" .Values.standby | nindent 8 }}
      ports:
        - port: 7443
{{- end }}
