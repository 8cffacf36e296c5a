/**
 * Keeps a restore or an unpack from reviving what was revoked or erased since. {@link
 * io.culver.node.feature.takeover.TakeOverTopic} compares a restored store with later ones; an
 * unpack compares the pack with the account's deleted copy.
 */
@NullMarked
package io.culver.node.feature.takeover;

import org.jspecify.annotations.NullMarked;
