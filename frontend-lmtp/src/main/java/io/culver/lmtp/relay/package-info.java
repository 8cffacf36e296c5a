/**
 * Mail that leaves the server: messages that are sent on, and automatic replies. {@link
 * io.culver.lmtp.relay.SmtpRelay} passes both to an MTA.
 */
@NullMarked
package io.culver.lmtp.relay;

import org.jspecify.annotations.NullMarked;
