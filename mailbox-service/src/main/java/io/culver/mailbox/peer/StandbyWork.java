package io.culver.mailbox.peer;

/** The only work that may change the store of a site which is not the primary. */
public enum StandbyWork {
    /** Writes what the primary has sent. It is refused once the site is promoted. */
    FOLLOWING,
    /** Deletes the data of a deleted account. */
    REMOVING;

    private static final ScopedValue<StandbyWork> CURRENT = ScopedValue.newInstance();

    public void run(Runnable work) {
        ScopedValue.where(CURRENT, this).run(work);
    }

    /** Whether this thread does this work. */
    public boolean isCurrent() {
        return CURRENT.isBound() && CURRENT.get() == this;
    }
}
