/** The service JmapUsers. */
@NullMarked
package io.culver.node.jmap.grpc;

import org.jspecify.annotations.NullMarked;
