/**
 * The role of a site, and how the store enforces it and lists changes for the standby.
 *
 * <p>Start at {@code SiteStore}. It wraps the ports of the plain store in the {@code Guarded}
 * classes, and the rest of the node uses only the result. So a feature needs no code for the
 * standby, except that {@code Sections} must name its sections of the registry if they are to be
 * shipped.
 *
 * <ul>
 *   <li>{@code Site} is the row with the role and the term. {@code KnownSite} is this node's copy
 *       of it.
 *   <li>{@code WriteGuard} checks the role for each write of what is shipped, and adds the write to
 *       the {@code ChangeList}, where it stays until the standby confirms it.
 *   <li>{@code SiteRecords} reads what is shipped besides the logs, in the same way at both sites.
 *   <li>{@code SiteRows} has the rows that are not shipped, such as a standby's {@code
 *       Completeness} and what it has {@code LeftOut}.
 *   <li>{@code SkippedNumbers} prepares each account at its first use after a forced promotion.
 * </ul>
 *
 * <p>While a primary has a standby, each acknowledged change is listed: a commit before it is
 * appended, and a record after it is written. A write uses a role that was read at most {@code
 * SiteLimits.ROLE_KEPT} ago, so a command that needs all nodes to know of a new role waits that
 * long, in {@code KnownSite.awaitNotice}. The only node of a site need neither read again nor wait.
 *
 * <p>All threads of a node share these objects.
 */
@NullMarked
package io.culver.node.feature.standby.store;

import org.jspecify.annotations.NullMarked;
