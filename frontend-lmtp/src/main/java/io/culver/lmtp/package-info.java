/**
 * Takes mail from MTAs by LMTP (RFC 2033) and adds it to mailboxes. {@link
 * io.culver.lmtp.LmtpFrontend} builds all objects. Each connection has an {@link
 * io.culver.lmtp.session.LmtpSession} on a thread of its own. Messages are kept only until all
 * recipients have a reply. {@link io.culver.lmtp.QuestionServers} builds the servers that check
 * logins and addresses for MTAs.
 */
@NullMarked
package io.culver.lmtp;

import org.jspecify.annotations.NullMarked;
