/** The port of a primary, its client, and the calls that a standby refuses. */
@NullMarked
package io.culver.node.site.grpc;

import org.jspecify.annotations.NullMarked;
