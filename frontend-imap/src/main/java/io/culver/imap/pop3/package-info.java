/**
 * POP3, by which programs load the mail of INBOX. Its sessions are those of IMAP with a grammar and
 * a {@link io.culver.imap.protocol.Dialect} of their own. From the login on, each has a {@link
 * io.culver.imap.pop3.Maildrop}. RFC 1939
 */
@NullMarked
package io.culver.imap.pop3;

import org.jspecify.annotations.NullMarked;
