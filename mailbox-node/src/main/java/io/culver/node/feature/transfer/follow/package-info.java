/**
 * Makes an account equal to one of another server, with its UIDs and mod-sequences, until it is
 * opened. A {@link io.culver.node.feature.transfer.follow.FollowRun} lasts for one call, and has a
 * {@code FolderCopy} for one folder at a time.
 */
@NullMarked
package io.culver.node.feature.transfer.follow;

import org.jspecify.annotations.NullMarked;
