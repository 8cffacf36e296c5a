/**
 * The connection to Apache Cassandra, with Paxos v2, and the schema of the keyspace. The classes of
 * the tables are with their ports; they run statements through {@link
 * io.culver.storage.cassandra.CqlClient}.
 *
 * <p>{@link io.culver.storage.cassandra.CassandraCluster} connects twice: first to check the
 * cluster and to create or upgrade the schema, then for the life of the process. Conditional writes
 * are never retried here, as only the caller can find out their outcome.
 */
@NullMarked
package io.culver.storage.cassandra;

import org.jspecify.annotations.NullMarked;
