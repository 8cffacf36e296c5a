/** A simulated network for gRPC calls, which delays, loses and breaks them. */
@NullMarked
package io.culver.simulation.net;

import org.jspecify.annotations.NullMarked;
