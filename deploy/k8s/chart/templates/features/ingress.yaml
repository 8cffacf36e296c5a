{{- define "culver.ingressAnnotations" }}
nginx.ingress.kubernetes.io/backend-protocol: HTTPS
nginx.ingress.kubernetes.io/proxy-body-size: "0"
nginx.ingress.kubernetes.io/proxy-buffering: "off"
nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
{{- end }}
{{- if and .Values.console.host .Values.console.ingressClass }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: http
  # Any controller must use TLS to the pods, and pass on uploads and streams without buffering or limiting them.
  annotations:
    {{- mergeOverwrite (include "culver.ingressAnnotations" . | fromYaml) .Values.console.annotations | toYaml | nindent 4 }}
spec:
  ingressClassName: {{ .Values.console.ingressClass }}
  tls:
    - hosts: [{{ prepend .Values.console.otherHosts .Values.console.host | join ", " }}]
      secretName: http-certificate
  rules:
    {{- range prepend .Values.console.otherHosts .Values.console.host }}
    - host: {{ . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: http
                port:
                  name: https
    {{- end }}
{{- end }}
