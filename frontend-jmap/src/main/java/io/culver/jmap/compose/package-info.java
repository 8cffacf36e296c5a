/**
 * Writes the messages of new emails. RFC 8621 §4.6
 *
 * <p>Start reading at {@code Composer}, which turns the JSON of an email into a message. {@code
 * NewHeader} collects the fields of the message and of each part; no value can add a field or end
 * the header. {@code NewBody} checks the body properties, and builds a tree of {@code NewPart}s,
 * which encode their contents. {@code ImportedMessage} is for a blob that is a message already.
 *
 * <p>The result is an {@code OctetWriter}, not an array: attachments are read from their blobs
 * while it writes. It must write the same octets each time, as it runs once to count them, once to
 * store them, and again for a retry. So boundaries, Message-ID and Date are chosen before it is
 * returned.
 *
 * <p>Wrong properties are collected, and refuse the email together in one {@code SetError}. Objects
 * here belong to one call, and are not thread-safe.
 */
@NullMarked
package io.culver.jmap.compose;

import org.jspecify.annotations.NullMarked;
