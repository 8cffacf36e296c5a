/** The calls to the mailbox service that imports and exports make. */
@NullMarked
package io.culver.transfer.grpc;

import org.jspecify.annotations.NullMarked;
