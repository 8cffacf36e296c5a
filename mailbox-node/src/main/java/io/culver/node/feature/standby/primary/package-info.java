/**
 * What a primary does for its standby. It only answers calls, and has no credential for the
 * standby.
 *
 * <ul>
 *   <li>{@code ServedPrimary} answers the calls of {@code Primary} (package {@code link}), with
 *       {@code ShippedContents} for the octets of messages. Start here. Each call gets an instance
 *       with the caller's token, and checks that first. No call writes mail.
 *   <li>{@code PrimaryCommands} has the operator's commands: it invites and removes the standby,
 *       and demotes the site.
 * </ul>
 *
 * <p>A demotion has three steps. The role becomes {@code DEMOTING}, and the command waits until all
 * nodes know it. Then it fences each log to which a paused node could still append. Only then does
 * the role become {@code DEMOTED}, so a pass that begins afterwards finds all changes. The demotion
 * can be cancelled until the standby has taken over.
 */
@NullMarked
package io.culver.node.feature.standby.primary;

import org.jspecify.annotations.NullMarked;
