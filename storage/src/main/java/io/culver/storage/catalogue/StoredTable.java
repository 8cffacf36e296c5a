package io.culver.storage.catalogue;

import java.util.List;

/**
 * Declares a table.
 *
 * @param name as in Cassandra
 * @param embedded the column families and small tables that have its rows in the embedded store
 */
public record StoredTable(
        String name, List<String> embedded, Bound bound, Fate fate, Secrecy secrecy) {
    public StoredTable {
        embedded = List.copyOf(embedded);
    }
}
