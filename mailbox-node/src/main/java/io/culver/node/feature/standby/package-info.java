/**
 * The standby: a second site that follows this one, and can take over. ADR 0075
 *
 * <p>A site is an ordinary Culver with a role. Only the primary serves users. It lists each change,
 * and the standby fetches what is listed; the primary never calls its standby. An operator switches
 * the roles, either as planned or by force. Every node has the code of both sides.
 *
 * <ul>
 *   <li>{@code link} is the protocol between the sites. Start reading at its {@code Primary}.
 *   <li>{@code store} keeps the role, refuses writes by it, and lists the changes.
 *   <li>{@code primary} answers the standby, and has the commands of a primary.
 *   <li>{@code standby} fetches and compares, and has the commands of a standby.
 *   <li>{@code rescue} fetches, after a forced promotion, the mail that only the former primary
 *       has.
 *   <li>{@code grpc} and {@code codec} carry the protocol.
 * </ul>
 *
 * <p>This package connects them to the node. {@code StandbyTopic} builds the objects, and lists the
 * commands of {@code culver site}, each of which is a record here. {@code SiteRounds} has the
 * background work: reading the role, passes and comparisons at a standby, and fencing the former
 * primary and skipping numbers after a forced promotion. {@code SiteStatus} and {@code SiteMetrics}
 * report the state.
 */
@NullMarked
package io.culver.node.feature.standby;

import org.jspecify.annotations.NullMarked;
