/**
 * Search and export of accounts under legal hold. {@link
 * io.culver.node.feature.hold.evidence.Evidence} lives as long as the node, and all else for one
 * run. A run reads the store itself, and not through an account's owner, so it leaves no trace in
 * the account.
 */
@NullMarked
package io.culver.node.feature.hold.evidence;

import org.jspecify.annotations.NullMarked;
