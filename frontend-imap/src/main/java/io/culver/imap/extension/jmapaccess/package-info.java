/**
 * JMAPACCESS: an IMAP client can find the JMAP session that has the same mail. RFC 9698
 *
 * <p>{@code JmapAccessExtension} adds the capability and the command GETJMAPACCESS, which returns
 * the URL of that session. It adds neither unless the front end is configured with the URL. The
 * capability is listed only after a login that would also work for JMAP: not with a client
 * certificate, and not on behalf of another user.
 */
@NullMarked
package io.culver.imap.extension.jmapaccess;

import org.jspecify.annotations.NullMarked;
