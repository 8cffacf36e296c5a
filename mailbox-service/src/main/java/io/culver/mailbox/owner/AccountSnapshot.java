package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.model.Octets;
import java.util.Map;

/**
 * One state of an account, as a checkpoint without a past.
 *
 * @param entry the last one that it includes, as it is stored
 */
public record AccountSnapshot(Checkpoint checkpoint, Octets entry, Map<ObjectId, Octets> objects) {}
