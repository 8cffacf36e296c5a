/**
 * What of an IMAP or ManageSieve session is written to its {@link
 * io.culver.proto.dialogue.DialogueLog}. It sees commands and responses inside TLS and compression.
 *
 * <p>Only what is known to be harmless is shown. Of a command, that is what its parser has read as
 * syntax: so nothing of an unknown command, and of a malformed one nothing after its error. Of a
 * response, it is everything but its strings, unless the {@link io.culver.imap.protocol.Dialect}
 * says otherwise.
 */
@NullMarked
package io.culver.imap.dialogue;

import org.jspecify.annotations.NullMarked;
