/** The administration services that came before operations. */
@NullMarked
package io.culver.node.earlier.grpc;

import org.jspecify.annotations.NullMarked;
