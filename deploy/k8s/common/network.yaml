# deploy/k8s/render writes this file from chart/templates/network.yaml.
# Culver's pods reach nothing, and nothing reaches them, unless a policy allows it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: culver
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: culver}}
  policyTypes: [Ingress, Egress]
  ingress:
    # Metrics. Health checks come from the node itself, which no policy stops.
    - from:
        - namespaceSelector: {matchLabels: {culver.io/monitoring: allowed}}
      ports: [{port: management}]
  egress:
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
