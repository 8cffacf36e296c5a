/**
 * The gRPC service {@code JmapUsers}, which front ends call for a user who is logged in.
 *
 * <p>{@code CallingLogin} reads the login from the grant of each call. {@code JmapUsersGrpcService}
 * requires that the request names the account of that login, so no call here acts for a guest. It
 * then calls the class for uploads, sending, vacation responses or push subscriptions.
 *
 * <p>A {@code SetError} refuses one object of a JMAP call, and is returned in the response. Other
 * failures fail the gRPC call.
 */
@NullMarked
package io.culver.node.feature.jmap.grpc;

import org.jspecify.annotations.NullMarked;
