# deploy/k8s/render writes this file from chart/templates/features/ingress.yaml.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: http
  # Any controller must use TLS to the pods, and pass on uploads and streams without buffering or limiting them.
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
spec:
  ingressClassName: nginx
  tls:
    - hosts: [mail.example.org]
      secretName: http-certificate
  rules:
    - host: mail.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: http
                port:
                  name: https
