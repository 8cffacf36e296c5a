# Cassandra for production.yaml. Create it with "kubectl create -f": "kubectl apply" would drop the null below.
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: mail
  namespace: cassandra
spec:
  auth: true
  cassandra:
    serverVersion: 5.0.9
    config:
      cassandraYaml:
        paxos_variant: v2
        commitlog_sync: batch
        # These settings are merged into Cassandra's own file, which has this key. Only null removes it.
        commitlog_sync_period: null
        disk_failure_policy: stop_paranoid
        commit_failure_policy: stop
        client_encryption_options: {enabled: true, optional: false}
        server_encryption_options: {internode_encryption: all, require_client_auth: true}
      jvmOptions:
        heap_initial_size: 16G
        heap_max_size: 16G
        additionalOptions: [-Dcassandra.disable_paxos_auto_repairs=true]
    # Each secret has the keys keystore, keystore-password, truststore and truststore-password.
    clientEncryptionStores:
      keystoreSecretRef: {name: client-stores}
      truststoreSecretRef: {name: client-stores}
    serverEncryptionStores:
      keystoreSecretRef: {name: server-stores}
      truststoreSecretRef: {name: server-stores}
    resources:
      requests: {cpu: 8, memory: 48Gi}
    storageConfig:
      cassandraDataVolumeClaimSpec:
        storageClassName: gp3
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 4Ti}}
    datacenters:
      - metadata: {name: dc1}
        size: 3
        racks:
          - {name: a, nodeAffinityLabels: {topology.kubernetes.io/zone: us-east-1a}}
          - {name: b, nodeAffinityLabels: {topology.kubernetes.io/zone: us-east-1b}}
          - {name: c, nodeAffinityLabels: {topology.kubernetes.io/zone: us-east-1c}}
  # In Reaper, schedule a weekly full repair of the keyspace.
  reaper: {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mail
  namespace: cassandra
spec:
  podSelector: {matchLabels: {cassandra.datastax.com/cluster: mail}}
  policyTypes: [Ingress]
  ingress:
    # The other nodes, Reaper, and the operator. Add its namespace if it runs in another one.
    - from: [{podSelector: {}}]
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: culver}}
          podSelector:
            matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [mailbox, backup, check]}]
      ports: [{port: 9042}]
