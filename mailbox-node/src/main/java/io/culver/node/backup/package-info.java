/**
 * Makes sound accounts of a cluster's snapshots, which were taken while users worked. {@link
 * io.culver.node.backup.RestoredStore} does all accounts, or reads one.
 */
@NullMarked
package io.culver.node.backup;

import org.jspecify.annotations.NullMarked;
