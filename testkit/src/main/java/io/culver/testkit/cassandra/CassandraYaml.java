package io.culver.testkit.cassandra;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code cassandra.yaml} of a test node: little memory, a quick start, Paxos v2, no passwords.
 *
 * @param others more settings, or replacements of the usual ones
 */
record CassandraYaml(
        String clusterName,
        String seeds,
        String listenAddress,
        String rpcAddress,
        int storagePort,
        int nativePort,
        String directory,
        CommitLogSync sync,
        Map<String, String> others) {

    private static final String TEMPLATE =
            """
            cluster_name: '${clusterName}'
            num_tokens: 1
            partitioner: org.apache.cassandra.dht.Murmur3Partitioner
            endpoint_snitch: SimpleSnitch
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters:
                  - seeds: '${seeds}'
            listen_address: ${listenAddress}
            storage_port: ${storagePort}
            start_native_transport: true
            rpc_address: ${rpcAddress}
            broadcast_rpc_address: ${listenAddress}
            native_transport_port: ${nativePort}
            data_file_directories: ['${directory}/data']
            commitlog_directory: '${directory}/commitlog'
            saved_caches_directory: '${directory}/saved_caches'
            hints_directory: '${directory}/hints'
            cdc_raw_directory: '${directory}/cdc_raw'
            ${sync}
            paxos_variant: v2
            authenticator: AllowAllAuthenticator
            authorizer: AllowAllAuthorizer
            auto_snapshot: false
            concurrent_compactors: 1
            # Idle threads poll for work, so each one costs CPU time.
            concurrent_reads: 4
            concurrent_writes: 4
            native_transport_max_threads: 8
            memtable_heap_space: 96MiB
            memtable_offheap_space: 96MiB
            file_cache_size: 32MiB
            networking_cache_size: 16MiB
            prepared_statements_cache_size: 4MiB
            # Long enough for a busy test machine.
            read_request_timeout: 10s
            write_request_timeout: 10s
            cas_contention_timeout: 5s
            """;

    /** The system property that gives all nodes the settings {@link #LATEST}. */
    private static final String USES_LATEST = "culver.cassandra.latest";

    /**
     * What Cassandra's {@code cassandra_latest.yaml} changes about storage. K8ssandra begins with
     * that file, so its users have BTI files with UUIDs in their names.
     */
    private static final Map<String, String> LATEST =
            Map.of(
                    "sstable", "{selected_format: bti}",
                    "uuid_sstable_identifiers_enabled", "true",
                    "storage_compatibility_mode", "NONE",
                    "memtable",
                            "{configurations: {trie: {class_name: TrieMemtable}, default: {inherits: trie}}}",
                    "memtable_allocation_type", "offheap_objects",
                    "commitlog_disk_access_mode", "auto",
                    "default_compaction",
                            "{class_name: UnifiedCompactionStrategy, parameters: {scaling_parameters: T4}}",
                    "column_index_size", "4KiB",
                    "key_cache_size", "0MiB",
                    "trickle_fsync", "true");

    String text() {
        Map<String, String> changed =
                new HashMap<>(Boolean.getBoolean(USES_LATEST) ? LATEST : Map.of());
        changed.putAll(others);
        Stream<String> usual =
                usual().lines()
                        .filter(line -> !changed.containsKey(line.substring(0, nameLength(line))));
        Stream<String> more =
                changed.entrySet().stream().map(it -> it.getKey() + ": " + it.getValue());
        return Stream.concat(usual, more).collect(Collectors.joining("\n", "", "\n"));
    }

    private static int nameLength(String line) {
        return Math.max(0, line.indexOf(':'));
    }

    private String usual() {
        return TEMPLATE.replace("${clusterName}", clusterName)
                .replace("${seeds}", seeds)
                .replace("${listenAddress}", listenAddress)
                .replace("${rpcAddress}", rpcAddress)
                .replace("${storagePort}", Integer.toString(storagePort))
                .replace("${nativePort}", Integer.toString(nativePort))
                .replace("${directory}", directory)
                .replace("${sync}", sync.yaml());
    }
}
