/** What POP3 needs of an account beside the calls of IMAP. RFC 1939 */
@NullMarked
package io.culver.mailbox.maildrop;

import org.jspecify.annotations.NullMarked;
