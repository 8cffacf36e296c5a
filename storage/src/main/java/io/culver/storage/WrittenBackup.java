package io.culver.storage;

import java.time.Instant;
import java.util.Optional;

/**
 * A verified copy of an embedded store.
 *
 * @param restorableUntil until when it finds its objects; absent if it needs no bucket
 */
public record WrittenBackup(StoreBackup.Disk disk, Optional<Instant> restorableUntil) {}
