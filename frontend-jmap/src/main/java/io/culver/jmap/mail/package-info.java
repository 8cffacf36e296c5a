/** The methods for mailboxes, threads and emails. RFC 8621 */
@NullMarked
package io.culver.jmap.mail;

import org.jspecify.annotations.NullMarked;
