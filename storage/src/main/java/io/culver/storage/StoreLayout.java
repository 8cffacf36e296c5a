package io.culver.storage;

import java.util.List;

/**
 * What kind of store a process uses, and its nodes as far as the process knows them.
 *
 * @param id tells this store from all others, also from its restored backups; operators read it.
 *     Stores in memory all have the same, as they have no mail to keep.
 * @param nodes empty for a store in this process
 */
public record StoreLayout(Kind kind, String id, List<Node> nodes) {
    public enum Kind {
        MEMORY,
        EMBEDDED,
        CASSANDRA
    }

    /**
     * A node of the store.
     *
     * @param isUp false if this process knows that it is down
     */
    public record Node(String address, String datacenter, String rack, boolean isUp) {}

    public StoreLayout {
        nodes = List.copyOf(nodes);
    }
}
