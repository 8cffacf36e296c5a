/** gRPC calls within one process, which need no transport. */
@NullMarked
package io.culver.standalone.server.direct;

import org.jspecify.annotations.NullMarked;
