package io.culver.storage;

import io.culver.model.Release;

/**
 * The marks for which earlier releases refuse a store that they would damage or misread. Each
 * change is durable when it returns, and can be repeated.
 */
public interface StoreMarks {
    /**
     * The release whose formats may be written. Until the upgrade is finalized, that is the release
     * before this one. ADR 0117
     */
    Release release();

    /** Shuts out all releases before this one. A higher mark stays. */
    void raiseTo(Release release);

    /** Lets this release open the store again. Only for a store that has no later format yet. */
    void lowerTo(Release release);

    /** Whether the store has had a standby, or has been one. */
    boolean isSite();

    void markAsSite();

    /** Whether an account of the store has been under legal hold. */
    boolean hasHolds();

    void markHolds();

    /** Whether this release must refuse the store, as another has taken its place. */
    Succession succession();
}
