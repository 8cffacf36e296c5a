package io.culver.mailbox.domain;

import io.culver.model.ModSeq;

/**
 * An account's state as stored in the snapshot store.
 *
 * @param seq of the last entry in the state
 * @param root the object that names all others
 */
public record Checkpoint(ModSeq seq, ObjectId root) {}
