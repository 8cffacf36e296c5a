package io.culver.imap.store;

import io.culver.imap.limits.FrontendLimits;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.runtime.schedule.Effort;
import java.util.function.Supplier;

/**
 * Repeats a search while its index is being built. Each call waits a few seconds for the index, so
 * no pause is needed, and a node that hangs is noticed as soon as in any other search.
 */
public final class IndexWait {
    private IndexWait() {}

    /**
     * Runs the search, and repeats it until its index is ready or its client has gone.
     *
     * @param again the same search without its user's turn, so that their other searches can run
     */
    public static <T> T of(Supplier<T> first, Supplier<T> again) {
        for (int calls = 1; ; calls++) {
            try {
                return calls == 1 ? first.get() : again.get();
            } catch (MailException refusal) {
                boolean isOver = calls == FrontendLimits.INDEX_WAITS || Effort.isClientGone();
                if (isOver || !refusal.has(Cause.INDEX_NOT_READY)) {
                    throw refusal;
                }
            }
        }
    }

    public static <T> T of(Supplier<T> search) {
        return of(search, search);
    }
}
