package io.culver.mailbox.store.memory;

import io.culver.model.Release;
import io.culver.runtime.WritePermit;
import io.culver.storage.StoreMarks;
import io.culver.storage.Succession;
import java.util.Optional;

/** The marks of a store in memory, which begins finalized. */
final class MemoryMarks implements StoreMarks {
    private final Succession succession = new Succession(Optional.empty());
    private volatile Release release = Release.latest();
    private volatile boolean isSite;
    private volatile boolean hasHolds;

    @Override
    public Succession succession() {
        return succession;
    }

    @Override
    public Release release() {
        return release;
    }

    @Override
    public synchronized void raiseTo(Release other) {
        release = release.isBefore(other) ? other : release;
    }

    @Override
    public synchronized void lowerTo(Release other) {
        release = other.isBefore(release) ? other : release;
    }

    @Override
    public boolean isSite() {
        return isSite;
    }

    @Override
    public void markAsSite() {
        isSite = true;
    }

    @Override
    public boolean hasHolds() {
        return hasHolds;
    }

    @Override
    public void markHolds() {
        WritePermit.use();
        hasHolds = true;
    }
}
