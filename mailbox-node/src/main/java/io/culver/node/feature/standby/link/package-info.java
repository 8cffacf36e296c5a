/**
 * The protocol between two sites, and the values that both of them use.
 *
 * <p>Start at {@code Primary}, which has all calls. {@code ServedPrimary} (package {@code primary})
 * answers them, and {@code RemotePrimary} (package {@code grpc}) sends them over the network.
 * {@code SiteNetwork} opens such a connection, with a token that is derived from an {@code
 * Invitation}.
 *
 * <p>A {@code RecordKey} names what is shipped as a whole: an account, or a record such as a row of
 * the registry. Each key is in one of {@code SiteLimits.PARTS} parts, each with passes of its own.
 * An account consists of its log with the contents, its {@code AccountRecord}, and the positions of
 * receivers in {@code Unsent}.
 *
 * <p>A {@code LinkFailure} concerns the other site as a whole, and ends a pass. A {@code
 * MailException} from a call for one account or record only leaves that one out.
 */
@NullMarked
package io.culver.node.feature.standby.link;

import org.jspecify.annotations.NullMarked;
