/** UIDBATCHES: ranges of UIDs with equal numbers of messages. RFC 10022 */
@NullMarked
package io.culver.imap.extension.uidbatches;

import org.jspecify.annotations.NullMarked;
