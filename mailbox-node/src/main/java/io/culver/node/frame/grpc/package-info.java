/** The gRPC service {@code Operations}, and its client. */
@NullMarked
package io.culver.node.frame.grpc;

import org.jspecify.annotations.NullMarked;
