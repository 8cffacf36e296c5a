/**
 * Stores, describes, reads and deletes the contents of messages. An {@link
 * io.culver.mailbox.contents.Upload} lasts for one APPEND; the public classes otherwise serve all
 * accounts and are thread-safe.
 */
@NullMarked
package io.culver.mailbox.contents;

import org.jspecify.annotations.NullMarked;
