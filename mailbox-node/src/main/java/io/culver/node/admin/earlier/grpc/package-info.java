/** The administration services that came before operations. */
@NullMarked
package io.culver.node.admin.earlier.grpc;

import org.jspecify.annotations.NullMarked;
