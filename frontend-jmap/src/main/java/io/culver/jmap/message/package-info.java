/**
 * Converts the header and the parts of a message to JSON. RFC 8621 §4.1
 *
 * <p>Start reading at {@code EmailProperties}. It is built once for a call, from the requested
 * properties, and then converts each email. It delegates to:
 *
 * <ul>
 *   <li>{@code HeaderProperties} for header fields. {@code HeaderName} parses the name of such a
 *       property, and {@code WrittenField} produces the requested form of a field.
 *   <li>{@code PartProperties} for body parts, and {@code BodyValues} for their texts.
 *   <li>{@code EmailKeywords} for keywords, which are stored as the flags of IMAP.
 * </ul>
 *
 * <p>The input is a {@code ReadEmail}: a stored email, or a blob that was parsed as a message. A
 * stored one is read by {@code EmailContents}, for a batch of emails together and only when a
 * property needs it. So a call that requests only ids and keywords reads no contents.
 *
 * <p>{@code Snippets} marks the texts of a filter in a {@code ReadEmail}. {@code Blobs} finds the
 * message, upload or part that a blob id names, and stores uploads.
 *
 * <p>Headers, texts and the resulting JSON count against the request's room (see {@code
 * RequestRooms}), which bounds its heap. Objects here belong to one request, and are not
 * thread-safe.
 */
@NullMarked
package io.culver.jmap.message;

import org.jspecify.annotations.NullMarked;
