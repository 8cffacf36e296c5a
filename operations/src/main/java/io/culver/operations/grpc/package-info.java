/** The gRPC service {@code Operations}, and its client. */
@NullMarked
package io.culver.operations.grpc;

import org.jspecify.annotations.NullMarked;
