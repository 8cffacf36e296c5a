package io.culver.mailbox.codec;

import io.culver.mailbox.domain.ObjectId;

/**
 * The identity of a stored segment.
 *
 * @param position index in the bundle
 */
public record StoredSegment(ObjectId bundle, int position) {}
