# deploy/k8s/render writes this file from chart/templates/autoscaling.yaml.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: frontend-http
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: frontend-http}
  minReplicas: 3
  maxReplicas: 10
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  # Fewer only slowly: each change moves accounts to other pods, or makes clients reconnect.
  behavior:
    scaleDown: {stabilizationWindowSeconds: 3600, policies: [{type: Pods, value: 1, periodSeconds: 600}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: frontend-imap
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: frontend-imap}
  minReplicas: 3
  maxReplicas: 30
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  # Fewer only slowly: each change moves accounts to other pods, or makes clients reconnect.
  behavior:
    scaleDown: {stabilizationWindowSeconds: 3600, policies: [{type: Pods, value: 1, periodSeconds: 600}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: lmtp
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: lmtp}
  minReplicas: 3
  maxReplicas: 10
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  # Fewer only slowly: each change moves accounts to other pods, or makes clients reconnect.
  behavior:
    scaleDown: {stabilizationWindowSeconds: 3600, policies: [{type: Pods, value: 1, periodSeconds: 600}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: mailbox
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mailbox}
  minReplicas: 3
  maxReplicas: 30
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  # Fewer only slowly: each change moves accounts to other pods, or makes clients reconnect.
  behavior:
    scaleDown: {stabilizationWindowSeconds: 3600, policies: [{type: Pods, value: 1, periodSeconds: 600}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: search
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: search}
  minReplicas: 3
  maxReplicas: 30
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}
  # Fewer only slowly: each change moves accounts to other pods, or makes clients reconnect.
  behavior:
    scaleDown: {stabilizationWindowSeconds: 3600, policies: [{type: Pods, value: 1, periodSeconds: 600}]}
