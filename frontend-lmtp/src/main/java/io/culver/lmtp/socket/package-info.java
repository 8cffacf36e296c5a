/** Sockets for protocols of short requests. Each connection has a virtual thread. */
@NullMarked
package io.culver.lmtp.socket;

import org.jspecify.annotations.NullMarked;
