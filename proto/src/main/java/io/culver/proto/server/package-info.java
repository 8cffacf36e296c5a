/** What gRPC services need to answer calls. */
@NullMarked
package io.culver.proto.server;

import org.jspecify.annotations.NullMarked;
