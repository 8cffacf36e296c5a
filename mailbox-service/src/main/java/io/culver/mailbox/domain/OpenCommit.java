package io.culver.mailbox.domain;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.EntryHash;
import java.util.Optional;

/**
 * A commit while a {@link Request.Planned} is decided. If the plan throws, none of its entries is
 * written.
 */
public interface OpenCommit {
    /** The commit has no room for a further entry. */
    final class Full extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Full() {
            super("the commit is full", null, false, false);
        }
    }

    /** With the entries so far, like {@link #hash} and {@link #history}. */
    AccountState state();

    EntryHash hash();

    RecentChanges history();

    /**
     * The answer of the first entry, if an earlier attempt was committed. A further entry then
     * fails with {@code OUTCOME_UNKNOWN}.
     */
    Optional<Answer> earlier();

    /**
     * Decides a request, and adds its entry if it needs one. Fails as the request, or with {@link
     * Full}.
     */
    @CanIgnoreReturnValue
    Answer add(Request request);

    /**
     * The same for what another site has acknowledged, and for a notice of lost mail: no quota
     * applies, and it can set a {@link RescueMark}.
     */
    @CanIgnoreReturnValue
    Answer addRescued(Request request);

    /** Takes back the entries of these steps if they throw. */
    void atomically(Runnable steps);
}
