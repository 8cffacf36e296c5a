/**
 * Backups, and what must happen after a restore. {@link io.culver.node.backup.StoreStart} prepares
 * a restored embedded store. {@link io.culver.node.backup.RestoredStore} makes sound accounts of a
 * cluster's snapshots, which were taken while users worked.
 */
@NullMarked
package io.culver.node.backup;

import org.jspecify.annotations.NullMarked;
