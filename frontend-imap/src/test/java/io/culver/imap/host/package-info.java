/**
 * The server that tests connect to: {@link io.culver.imap.host.CulverHost} runs a front end, a
 * mailbox service and a search service in the test's own process; clients connect over real
 * sockets. Tests delay, lose or damage what the services answer through {@link
 * io.culver.imap.host.ServedNode}.
 */
@NullMarked
package io.culver.imap.host;

import org.jspecify.annotations.NullMarked;
