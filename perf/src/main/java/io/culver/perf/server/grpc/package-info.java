/** Calls of a measured server that only its own nodes make otherwise. */
@NullMarked
package io.culver.perf.server.grpc;

import org.jspecify.annotations.NullMarked;
