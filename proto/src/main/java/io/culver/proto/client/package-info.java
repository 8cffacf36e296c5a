/**
 * Calls to the mailbox service. {@link io.culver.proto.client.Calls} is for front ends: it repeats
 * a call whose node is lost at the node that takes over the account. {@link
 * io.culver.proto.client.ServiceCalls} is for commands, which call one node.
 */
@NullMarked
package io.culver.proto.client;

import org.jspecify.annotations.NullMarked;
