/**
 * Backups, and what must happen after a restore. {@link io.culver.node.feature.backup.StoreStart}
 * prepares a restored embedded store. {@link io.culver.node.feature.backup.RestoredStore} makes
 * sound accounts of a cluster's snapshots, which were taken while users worked.
 */
@NullMarked
package io.culver.node.feature.backup;

import org.jspecify.annotations.NullMarked;
