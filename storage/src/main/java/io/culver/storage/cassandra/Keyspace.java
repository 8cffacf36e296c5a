package io.culver.storage.cassandra;

import java.util.regex.Pattern;

/**
 * A keyspace that may not exist yet, for sessions that begin without one: the driver warns of those
 * that change it.
 */
record Keyspace(String name) {
    private static final Pattern TABLE =
            Pattern.compile("\\b(FROM|INTO|UPDATE|CREATE TABLE IF NOT EXISTS|ALTER TABLE)\\s+");

    /** The statement with the keyspace before the name of its table. */
    String qualify(String cql) {
        return TABLE.matcher(cql).replaceFirst("$1 " + name + ".");
    }
}
