{{- if .Values.trial }}
{{- $labels := "{app.kubernetes.io/name: culver-cassandra}" }}
{{- $pod := include "culver.otherPod" (dict "root" .) | fromYaml }}
{{- if not (include "culver.isOpenShift" .) }}{{ $_ := merge $pod.securityContext (dict "runAsUser" 999) }}{{ end }}
# One node of Cassandra. Its volume claim outlasts the release.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cassandra
spec:
  serviceName: cassandra
  selector:
    matchLabels: {{ $labels }}
  {{- include "culver.claim" (dict "root" . "name" "cassandra" "class" "" "size" .Values.cassandra.storage) }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      {{- toYaml $pod | nindent 6 }}
      containers:
        - name: cassandra
          image: {{ .Values.cassandra.image }}
          command:
            - sh
            - -ec
            - |
              cat > /tmp/cassandra.yaml <<END
              cluster_name: culver-trial
              num_tokens: 1
              partitioner: org.apache.cassandra.dht.Murmur3Partitioner
              endpoint_snitch: SimpleSnitch
              seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: 127.0.0.1}]}]
              listen_address: 127.0.0.1
              rpc_address: "$ADDRESS"
              commitlog_sync: batch
              paxos_variant: v2
              disk_failure_policy: stop_paranoid
              commit_failure_policy: stop
              END
              exec cassandra -f
          env:
            - {name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: MAX_HEAP_SIZE, value: 1G}
            - {name: HEAP_NEWSIZE, value: 256M}
            - name: JVM_EXTRA_OPTS
              value: >-
                -Dcassandra.config=file:///tmp/cassandra.yaml -Dcassandra.disable_paxos_auto_repairs=true -Djava.net.preferIPv4Stack=false
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          resources: {requests: {cpu: 250m, memory: 2Gi}}
          readinessProbe: {tcpSocket: {port: 9042}, periodSeconds: 5}
          volumeMounts: [{name: data, mountPath: /var/lib/cassandra}]
---
apiVersion: v1
kind: Service
metadata:
  name: cassandra
spec:
  clusterIP: None
  selector: {{ $labels }}
  ports: [{name: cql, port: 9042}]
---
# It has no password, so only mailbox pods and the check may reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: trial
  # Helm deletes policies before the pods have stopped, which would be open to all meanwhile.
  annotations: {helm.sh/resource-policy: keep}
spec:
  podSelector: {matchLabels: {{ $labels }}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [mailbox, check]}]}}]
      ports: [{port: 9042}]
{{- end }}
