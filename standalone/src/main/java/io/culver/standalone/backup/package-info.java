/**
 * Backups of a Cassandra cluster. {@link io.culver.standalone.backup.ClusterBackup} takes one,
 * {@link io.culver.standalone.backup.ClusterRestore} loads it into a new keyspace, and {@link
 * io.culver.standalone.backup.AccountFromBackup} reads one account. Cassandra's own tools write and
 * read the files.
 */
@NullMarked
package io.culver.standalone.backup;

import org.jspecify.annotations.NullMarked;
