/**
 * The HTTP server, on Micronaut and Netty. {@link io.culver.http.netty.HttpPort} listens, and
 * passes each request to a {@link io.culver.http.web.Site} on a virtual thread. {@link
 * io.culver.http.netty.RequestDeadline} protects the management port, which is another server of
 * Micronaut, from slow clients.
 */
@NullMarked
package io.culver.http.netty;

import org.jspecify.annotations.NullMarked;
