package io.culver.runtime;

import java.util.List;
import java.util.function.Supplier;

/**
 * Decides whether the work of the current thread may still write, and learns when it has. Each
 * store asks right before each write, so work that was given up stops wherever it is. ADR 0099
 *
 * <p>{@link Parallel} takes the permit along to other threads. Commands of mail programs and
 * deliveries have {@link #NONE}.
 */
public final class WritePermit {
    /** Allows all writes. */
    public static final WritePermit NONE = new WritePermit(() -> {}, () -> {});

    private final Runnable check;
    private final Runnable onWrite;

    /**
     * Creates a permit.
     *
     * @param check fails with {@code UNAVAILABLE} to refuse a write; must not call the store
     * @param onWrite is called for each write that may have taken effect
     */
    public WritePermit(Runnable check, Runnable onWrite) {
        this.check = check;
        this.onWrite = onWrite;
    }

    public static WritePermit current() {
        return RequestContext.current().permit();
    }

    /** Checks and notes a write that cannot fail. */
    public static void use() {
        WritePermit permit = current();
        permit.require();
        permit.noteWrite();
    }

    /** Fails with {@code UNAVAILABLE} if the work must write no more. */
    public void require() {
        check.run();
    }

    public void noteWrite() {
        onWrite.run();
    }

    /** The permit for writes that need all of these. */
    public static WritePermit allOf(List<WritePermit> permits) {
        List<WritePermit> all = List.copyOf(permits);
        return new WritePermit(
                () -> all.forEach(WritePermit::require), () -> all.forEach(WritePermit::noteWrite));
    }

    /** Does work with this permit in place of the current one. */
    public <T> T get(Supplier<T> work) {
        RequestContext outer = RequestContext.current();
        return equals(outer.permit())
                ? work.get()
                : new RequestContext(this, outer.effort()).get(work);
    }

    /** As {@link #get}. */
    public void run(Runnable work) {
        var _ = get(RequestContext.returningTrue(work));
    }
}
