/** The gRPC service for those calls. */
@NullMarked
package io.culver.node.admin.direct.grpc;

import org.jspecify.annotations.NullMarked;
