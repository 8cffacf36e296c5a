# Each pod keeps its name and its volume, and so its accounts and their indexes.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: search
  labels: &labels
    app.kubernetes.io/name: culver
    app.kubernetes.io/component: search
spec:
  serviceName: search
  # Pods start together; an update still replaces one at a time.
  podManagementPolicy: Parallel
  # Indexes contain mail, and only a running pod deletes those of deleted accounts.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Delete
    whenScaled: Delete
  # Until other processes, or the load balancer, have found a new pod.
  minReadySeconds: 20
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: culver
          args: [serve, --role=search, --config=/etc/culver/config/culver.yml]
          env:
            - name: CULVER_SEARCH_ADDRESS
              value: 0.0.0.0
            - name: CULVER_SEARCH_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          ports:
            - name: search
              containerPort: 7144
          # Half of it is heap; the workers that read attached documents need up to 700 MiB beside it.
          resources:
            requests:
              cpu: 500m
              memory: 3Gi
            limits:
              memory: 3Gi
      volumes:
        - name: services
          secret:
            secretName: search-certificate
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 100Gi
---
apiVersion: v1
kind: Service
metadata:
  name: search
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/component: search
  ports:
    - name: search
      port: 7144
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: search
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: search
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: search
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: search
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: mailbox
      ports:
        - port: search
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: mailbox
      ports:
        - port: 7143
