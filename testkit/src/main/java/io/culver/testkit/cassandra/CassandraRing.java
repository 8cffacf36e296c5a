package io.culver.testkit.cassandra;

import io.culver.testkit.net.ReservedPort;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The addresses and ports of a cluster on loopback. The ports are reserved on all addresses, so
 * that no other test run and no client connection takes the port of a stopped node.
 */
record CassandraRing(List<String> addresses, int storagePort, int nativePort) {

    CassandraRing {
        addresses = List.copyOf(addresses);
    }

    static CassandraRing ofOne() {
        return of(1);
    }

    static CassandraRing of(int size) {
        List<String> addresses = new ArrayList<>(size);
        for (int i = 1; i <= size; i++) {
            addresses.add("127.0.0." + i);
        }
        int storage = ReservedPort.next(addresses);
        int nativePort = ReservedPort.next(addresses);
        return new CassandraRing(addresses, storage, nativePort);
    }

    /** Makes all nodes seeds, because seeds start without waiting for data from others. */
    String seeds() {
        return addresses.stream()
                .map(address -> address + ":" + storagePort)
                .collect(Collectors.joining(","));
    }
}
