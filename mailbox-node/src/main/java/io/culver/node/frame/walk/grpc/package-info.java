/** Jobs for accounts between mailbox nodes. */
@NullMarked
package io.culver.node.frame.walk.grpc;

import org.jspecify.annotations.NullMarked;
