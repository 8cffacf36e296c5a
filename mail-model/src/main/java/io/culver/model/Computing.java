package io.culver.model;

/**
 * The request that a thread works for, as far as a loop over users' input must know it. Java never
 * interrupts a virtual thread that computes, so such a loop calls {@link #giveWay}.
 */
public interface Computing {
    /** The one scoped value of a request. Only the runtime's request context binds it. */
    ScopedValue<Computing> CURRENT = ScopedValue.newInstance();

    /** Notifies the scheduler that the request still computes. */
    void count();

    /**
     * Lets other requests go first if this one has computed for long, and may end a read. Takes
     * about 30 ns otherwise, and does nothing outside a request. To be called about every
     * millisecond or more often, and without a lock that others need.
     */
    static void giveWay() {
        if (CURRENT.isBound()) {
            CURRENT.get().count();
        }
    }
}
