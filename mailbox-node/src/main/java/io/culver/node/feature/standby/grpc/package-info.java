/**
 * The gRPC adapters of the standby.
 *
 * <ul>
 *   <li>{@code SitesGrpcService} is the only service on the primary's port for its standby. It
 *       passes each call, with the token from its header, to a {@code Primary} (package {@code
 *       link}).
 *   <li>{@code RemotePrimary} is its client. A refused token and a call without an answer become a
 *       {@code LinkFailure}; other refusals keep their {@code MailError}.
 *   <li>{@code RoleCheck} intercepts the node's ordinary services, and refuses the calls for users
 *       unless the site is the primary.
 * </ul>
 */
@NullMarked
package io.culver.node.feature.standby.grpc;

import org.jspecify.annotations.NullMarked;
