/**
 * Fetches the mail that only a former primary has, after a forced promotion. It runs at the new
 * primary, as {@code culver site rescue}.
 *
 * <p>Start at {@code SiteRescue}. It fences the former primary, waits until no log there can
 * change, and runs an {@code AccountRescue} for each account, first for those that are listed as
 * changed:
 *
 * <ul>
 *   <li>An account whose last entry there is also here needs no mail.
 *   <li>An account that only the former primary has is copied whole, unless it was deleted.
 *   <li>Otherwise {@code LostWork} compares the state at which the logs forked with the last one
 *       there. {@code RescuedMessages} appends the messages that were added. Messages that were
 *       expunged or moved only there get new UIDs here, so that clients see them again. Other
 *       changes are only reported, in {@code Rescued}.
 * </ul>
 *
 * <p>A rescue deletes no mail at either site, and can be repeated: the former primary records which
 * accounts are rescued. At the end its role becomes {@code RESCUED}, and it may become a standby.
 */
@NullMarked
package io.culver.node.site.rescue;

import org.jspecify.annotations.NullMarked;
