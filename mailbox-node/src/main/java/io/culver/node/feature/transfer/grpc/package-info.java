/** The gRPC services by which accounts arrive, leave, and follow another server. */
@NullMarked
package io.culver.node.feature.transfer.grpc;

import org.jspecify.annotations.NullMarked;
