/** The few calls of an operator's commands that are gRPC methods of their own, not operations. */
@NullMarked
package io.culver.node.admin.direct;

import org.jspecify.annotations.NullMarked;
