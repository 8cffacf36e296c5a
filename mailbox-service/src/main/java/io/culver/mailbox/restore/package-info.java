/**
 * Makes sound accounts of a cluster's snapshots, which were taken while users worked. {@link
 * io.culver.mailbox.restore.RestoredStore} does all accounts, or reads one.
 */
@NullMarked
package io.culver.mailbox.restore;

import org.jspecify.annotations.NullMarked;
