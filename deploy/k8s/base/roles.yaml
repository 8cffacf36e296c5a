# deploy/k8s/render writes this file from chart/templates/roles.yaml.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: frontend-http
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: frontend-http}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{"port":"https"}]
      from: [{namespaceSelector: {matchLabels: {culver.io/http: allowed}}}]
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}}]
      ports: [{port: 7143}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: frontend-imap
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: frontend-imap}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{"port":"imap"},{"port":"imaps"},{"port":"pop3"},{"port":"pop3s"},{"port":"sieve"}]
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}}]
      ports: [{port: 7143}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lmtp
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: lmtp}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{"port":"lmtp"}]
      from: [{namespaceSelector: {matchLabels: {culver.io/delivery: allowed}}}]
    - ports: [{"port":"auth"},{"port":"lookup"}]
      from: [{namespaceSelector: {matchLabels: {culver.io/questions: allowed}}}]
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}}]
      ports: [{port: 7143}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mailbox
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{"port":"mailbox"}]
      from: [{podSelector: {matchLabels: {"app.kubernetes.io/name":"culver"}}}]
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}}]
      ports: [{port: 7143}]
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: search}}}]
      ports: [{port: 7144}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: search
spec:
  podSelector: {matchLabels: {app.kubernetes.io/component: search}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{"port":"search"}]
      from: [{podSelector: {matchLabels: {"app.kubernetes.io/component":"mailbox"}}}]
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/component: mailbox}}}]
      ports: [{port: 7143}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: frontend-http
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/component: frontend-http}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: frontend-imap
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/component: frontend-imap}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lmtp
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/component: lmtp}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mailbox
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/component: mailbox}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: search
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/component: search}}
---
# With fewer pods than these, "culver cluster check" and the alerts report that some are missing.
apiVersion: v1
kind: ConfigMap
metadata:
  name: culver-expected
data:
  processes: |
    frontend-http: 0
    frontend-imap: 1
    lmtp: 1
    mailbox: 1
    search: 1
---
apiVersion: v1
kind: Service
metadata:
  name: http
spec:
  ipFamilyPolicy: PreferDualStack
  selector: {app.kubernetes.io/component: frontend-http}
  ports:
    - {name: https, port: 443, targetPort: https}
---
apiVersion: v1
kind: Service
metadata:
  name: imap
spec:
  ipFamilyPolicy: PreferDualStack
  selector: {app.kubernetes.io/component: frontend-imap}
  ports:
    - {name: imap, port: 143, targetPort: imap}
    - {name: imaps, port: 993, targetPort: imaps}
    - {name: pop3, port: 110, targetPort: pop3}
    - {name: pop3s, port: 995, targetPort: pop3s}
    - {name: sieve, port: 4190, targetPort: sieve}
---
apiVersion: v1
kind: Service
metadata:
  name: lmtp
spec:
  ipFamilyPolicy: PreferDualStack
  selector: {app.kubernetes.io/component: lmtp}
  ports:
    - {name: lmtp, port: 1024, targetPort: lmtp}
    - {name: auth, port: 1026, targetPort: auth}
    - {name: lookup, port: 1027, targetPort: lookup}
---
apiVersion: v1
kind: Service
metadata:
  name: mailbox
spec:
  # Of one family of addresses, or each pod would count twice.
  clusterIP: None
  selector: {app.kubernetes.io/component: mailbox}
  ports:
    - {name: mailbox, port: 7143}
---
apiVersion: v1
kind: Service
metadata:
  name: search
spec:
  # Of one family of addresses, or each pod would count twice.
  clusterIP: None
  selector: {app.kubernetes.io/component: search}
  ports:
    - {name: search, port: 7144}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend-http
  labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: frontend-http}
spec:
  replicas: 0
  minReadySeconds: 20
  selector:
    matchLabels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: frontend-http}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: frontend-http}
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - serve
        - --role=frontend-http
        - --config=/etc/culver/config/culver.yml
        env:
        - name: CULVER_JAVA_OPTS
          value: -XX:MaxRAMPercentage=50
        - name: CULVER_HTTP_ADDRESS
          value: 0.0.0.0
        - name: CULVER_HTTP_CERTIFICATE
          value: /etc/culver/imap/tls.crt
        - name: CULVER_HTTP_KEY
          value: /etc/culver/imap/tls.key
        - name: CULVER_MAILBOX_TARGET
          value: dns:///mailbox:7143
        - name: CULVER_MANAGEMENT_ADDRESS
          value: 0.0.0.0
        - name: CULVER_MANAGEMENT_ENABLED
          value: "true"
        - name: CULVER_SEARCH_TARGET
          value: dns:///search:7144
        - name: CULVER_SERVICES_AUTHORITY
          value: /etc/culver/services/ca.crt
        - name: CULVER_SERVICES_CERTIFICATE
          value: /etc/culver/services/tls.crt
        - name: CULVER_SERVICES_KEY
          value: /etc/culver/services/tls.key
        - name: CULVER_STORE
          value: cassandra
        image: culver
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 6
        name: culver
        ports:
        - containerPort: 8143
          name: management
        - containerPort: 1443
          name: https
        readinessProbe:
          httpGet:
            path: /health/readiness
            port: management
          periodSeconds: 5
          timeoutSeconds: 6
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 250m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 2
          timeoutSeconds: 6
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/culver
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/culver/config
          name: config
        - mountPath: /etc/culver/services
          name: services
        - mountPath: /etc/culver/imap
          name: imap
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: data
      - emptyDir: {}
        name: tmp
      - configMap:
          name: culver
        name: config
      - name: services
        secret:
          secretName: frontend-http-certificate
      - name: imap
        secret:
          secretName: imap-certificate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend-imap
  labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: frontend-imap}
spec:
  minReadySeconds: 20
  selector:
    matchLabels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: frontend-imap}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: frontend-imap}
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - serve
        - --role=frontend-imap
        - --config=/etc/culver/config/culver.yml
        env:
        - name: CULVER_JAVA_OPTS
          value: -XX:MaxRAMPercentage=50
        - name: CULVER_IMAP_ADDRESS
          value: 0.0.0.0
        - name: CULVER_IMAP_CERTIFICATE
          value: /etc/culver/imap/tls.crt
        - name: CULVER_IMAP_DRAIN_SECONDS
          value: "200"
        - name: CULVER_IMAP_KEY
          value: /etc/culver/imap/tls.key
        - name: CULVER_MAILBOX_TARGET
          value: dns:///mailbox:7143
        - name: CULVER_MANAGEMENT_ADDRESS
          value: 0.0.0.0
        - name: CULVER_MANAGEMENT_ENABLED
          value: "true"
        - name: CULVER_POP3_ENABLED
          value: "true"
        - name: CULVER_SEARCH_TARGET
          value: dns:///search:7144
        - name: CULVER_SERVICES_AUTHORITY
          value: /etc/culver/services/ca.crt
        - name: CULVER_SERVICES_CERTIFICATE
          value: /etc/culver/services/tls.crt
        - name: CULVER_SERVICES_KEY
          value: /etc/culver/services/tls.key
        - name: CULVER_SIEVE_ENABLED
          value: "true"
        - name: CULVER_STORE
          value: cassandra
        image: culver
        lifecycle:
          preStop:
            sleep:
              seconds: 10
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 6
        name: culver
        ports:
        - containerPort: 8143
          name: management
        - containerPort: 1143
          name: imap
        - containerPort: 1993
          name: imaps
        - containerPort: 1110
          name: pop3
        - containerPort: 1995
          name: pop3s
        - containerPort: 4190
          name: sieve
        readinessProbe:
          httpGet:
            path: /health/readiness
            port: management
          periodSeconds: 5
          timeoutSeconds: 6
        resources:
          limits:
            memory: 2Gi
          requests:
            cpu: 500m
            memory: 2Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 2
          timeoutSeconds: 6
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/culver
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/culver/config
          name: config
        - mountPath: /etc/culver/services
          name: services
        - mountPath: /etc/culver/imap
          name: imap
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 240
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: data
      - emptyDir: {}
        name: tmp
      - configMap:
          name: culver
        name: config
      - name: services
        secret:
          secretName: frontend-imap-certificate
      - name: imap
        secret:
          secretName: imap-certificate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lmtp
  labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: lmtp}
spec:
  minReadySeconds: 20
  selector:
    matchLabels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: lmtp}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: lmtp}
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - serve
        - --role=lmtp
        - --config=/etc/culver/config/culver.yml
        env:
        - name: CULVER_JAVA_OPTS
          value: -XX:MaxRAMPercentage=50
        - name: CULVER_AUTH_ADDRESS
          value: 0.0.0.0
        - name: CULVER_AUTH_ENABLED
          value: "true"
        - name: CULVER_IMAP_CERTIFICATE
          value: /etc/culver/imap/tls.crt
        - name: CULVER_IMAP_KEY
          value: /etc/culver/imap/tls.key
        - name: CULVER_LMTP_ADDRESS
          value: 0.0.0.0
        - name: CULVER_LOOKUP_ADDRESS
          value: 0.0.0.0
        - name: CULVER_LOOKUP_ENABLED
          value: "true"
        - name: CULVER_MAILBOX_TARGET
          value: dns:///mailbox:7143
        - name: CULVER_MANAGEMENT_ADDRESS
          value: 0.0.0.0
        - name: CULVER_MANAGEMENT_ENABLED
          value: "true"
        - name: CULVER_SEARCH_TARGET
          value: dns:///search:7144
        - name: CULVER_SERVICES_AUTHORITY
          value: /etc/culver/services/ca.crt
        - name: CULVER_SERVICES_CERTIFICATE
          value: /etc/culver/services/tls.crt
        - name: CULVER_SERVICES_KEY
          value: /etc/culver/services/tls.key
        - name: CULVER_STORE
          value: cassandra
        image: culver
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 6
        name: culver
        ports:
        - containerPort: 8143
          name: management
        - containerPort: 1024
          name: lmtp
        - containerPort: 1026
          name: auth
        - containerPort: 1027
          name: lookup
        readinessProbe:
          httpGet:
            path: /health/readiness
            port: management
          periodSeconds: 5
          timeoutSeconds: 6
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 250m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 2
          timeoutSeconds: 6
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/culver
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/culver/config
          name: config
        - mountPath: /etc/culver/services
          name: services
        - mountPath: /etc/culver/imap
          name: imap
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: data
      - emptyDir: {}
        name: tmp
      - configMap:
          name: culver
        name: config
      - name: services
        secret:
          secretName: lmtp-certificate
      - name: imap
        secret:
          secretName: imap-certificate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailbox
  labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: mailbox}
spec:
  minReadySeconds: 80
  selector:
    matchLabels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: mailbox}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: mailbox}
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - serve
        - --role=mailbox
        - --config=/etc/culver/config/culver.yml
        env:
        - name: CULVER_JAVA_OPTS
          value: -XX:MaxRAMPercentage=50
        - name: CULVER_CASSANDRA_AUTHORITY
          value: /etc/culver/secrets/cassandra-authority.pem
        - name: CULVER_CASSANDRA_PASSWORD_FILE
          value: /etc/culver/secrets/cassandra-password
        - name: CULVER_MAILBOX_ACCOUNT_HEAP_PERCENT
          value: "40"
        - name: CULVER_MAILBOX_ADDRESS
          value: 0.0.0.0
        - name: CULVER_MAILBOX_CREDENTIAL_KEYS
          value: /etc/culver/secrets/credential-keys
        - name: CULVER_MAILBOX_SUCCESSOR_TIME
          value: 80s
        - name: CULVER_MAILBOX_TARGET
          value: dns:///mailbox:7143
        - name: CULVER_MANAGEMENT_ADDRESS
          value: 0.0.0.0
        - name: CULVER_MANAGEMENT_ENABLED
          value: "true"
        - name: CULVER_MANAGEMENT_EXPECTED_PROCESSES
          value: /etc/culver/expected/processes
        - name: CULVER_SEARCH_TARGET
          value: dns:///search:7144
        - name: CULVER_SERVICES_AUTHORITY
          value: /etc/culver/services/ca.crt
        - name: CULVER_SERVICES_CERTIFICATE
          value: /etc/culver/services/tls.crt
        - name: CULVER_SERVICES_KEY
          value: /etc/culver/services/tls.key
        - name: CULVER_STORE
          value: cassandra
        image: culver
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 6
        name: culver
        ports:
        - containerPort: 8143
          name: management
        - containerPort: 7143
          name: mailbox
        readinessProbe:
          httpGet:
            path: /health/readiness
            port: management
          periodSeconds: 5
          timeoutSeconds: 6
        resources:
          limits:
            memory: 6Gi
          requests:
            cpu: "1"
            ephemeral-storage: 5Gi
            memory: 6Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 2
          timeoutSeconds: 6
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/culver
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /etc/culver/config
          name: config
        - mountPath: /etc/culver/services
          name: services
        - mountPath: /etc/culver/expected
          name: expected
        - mountPath: /etc/culver/secrets
          name: secrets
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 170
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: data
      - emptyDir: {}
        name: tmp
      - configMap:
          name: culver
        name: config
      - name: services
        secret:
          secretName: mailbox-certificate
      - configMap:
          name: culver-expected
        name: expected
      - name: secrets
        secret:
          secretName: mailbox
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: search
  labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: search}
spec:
  minReadySeconds: 20
  selector:
    matchLabels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: search}
  # Each pod keeps its name and its volume, and so its accounts and their indexes.
  serviceName: search
  # Pods start together; an update still replaces one at a time.
  podManagementPolicy: Parallel
  # Indexes contain mail, and only a running pod deletes those of deleted accounts. They can be rebuilt.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 100Gi}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: culver, app.kubernetes.io/component: search}
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - serve
        - --role=search
        - --config=/etc/culver/config/culver.yml
        env:
        - name: CULVER_JAVA_OPTS
          value: -XX:MaxRAMPercentage=50
        - name: CULVER_MAILBOX_TARGET
          value: dns:///mailbox:7143
        - name: CULVER_MANAGEMENT_ADDRESS
          value: 0.0.0.0
        - name: CULVER_MANAGEMENT_ENABLED
          value: "true"
        - name: CULVER_SEARCH_ADDRESS
          value: 0.0.0.0
        - name: CULVER_SEARCH_TARGET
          value: dns:///search:7144
        - name: CULVER_SERVICES_AUTHORITY
          value: /etc/culver/services/ca.crt
        - name: CULVER_SERVICES_CERTIFICATE
          value: /etc/culver/services/tls.crt
        - name: CULVER_SERVICES_KEY
          value: /etc/culver/services/tls.key
        - name: CULVER_STORE
          value: cassandra
        - name: CULVER_SEARCH_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        image: culver
        lifecycle:
          preStop:
            sleep:
              seconds: 15
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 10
          timeoutSeconds: 6
        name: culver
        ports:
        - containerPort: 8143
          name: management
        - containerPort: 7144
          name: search
        readinessProbe:
          httpGet:
            path: /health/readiness
            port: management
          periodSeconds: 5
          timeoutSeconds: 6
        resources:
          limits:
            memory: 3Gi
          requests:
            cpu: 500m
            memory: 3Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /health/liveness
            port: management
          periodSeconds: 2
          timeoutSeconds: 6
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /var/lib/culver
          name: data
        - mountPath: /tmp
          name: tmp
        - mountPath: /dev/shm
          name: workers
        - mountPath: /etc/culver/config
          name: config
        - mountPath: /etc/culver/services
          name: services
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 75
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: culver
        matchLabelKeys:
        - app.kubernetes.io/component
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: data
      - emptyDir: {}
        name: tmp
      - emptyDir:
          medium: Memory
          sizeLimit: 512Mi
        name: workers
      - configMap:
          name: culver
        name: config
      - name: services
        secret:
          secretName: search-certificate
