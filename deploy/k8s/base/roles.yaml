# Settings of all roles. The number of pods is left to the autoscalers.
apiVersion: apps/v1
kind: any
metadata:
  name: any
spec:
  template:
    spec:
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: &culver
            matchLabels:
              app.kubernetes.io/name: culver
          matchLabelKeys: &deployment [app.kubernetes.io/component, pod-template-hash]
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: *culver
          matchLabelKeys: *deployment
      # Pods hold nothing that the store lacks, so those of a lost node are evicted after half a minute, not after five.
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
      containers:
        - name: culver
          env:
            - name: CULVER_STORE
              value: cassandra
            - name: CULVER_MAILBOX_TARGET
              value: dns:///mailbox:7143
            - name: CULVER_SEARCH_TARGET
              value: dns:///search:7144
            - name: CULVER_SERVICES_CERTIFICATE
              value: /etc/culver/services/tls.crt
            - name: CULVER_SERVICES_KEY
              value: /etc/culver/services/tls.key
            - name: CULVER_SERVICES_AUTHORITY
              value: /etc/culver/services/ca.crt
          volumeMounts:
            - name: config
              mountPath: /etc/culver/config
            - name: services
              mountPath: /etc/culver/services
      volumes:
        - name: config
          configMap:
            name: culver
