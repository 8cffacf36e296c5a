/**
 * The connections between the nodes of a cluster, below gRPC, and their TLS.
 *
 * <p>gRPC opens and closes them. {@code NodeConnections} adds a {@code Heartbeat} to each, which
 * closes the connection if the other node hangs.
 *
 * <p>Two classes wire front ends together: {@code SharedTransport} and {@code SharedTls} let the
 * LMTP server and the HTTP server begin connections as the IMAP server does.
 */
@NullMarked
package io.culver.standalone.server.netty;

import org.jspecify.annotations.NullMarked;
