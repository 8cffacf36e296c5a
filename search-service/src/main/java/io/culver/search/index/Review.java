package io.culver.search.index;

import io.culver.model.EmailId;
import java.io.IOException;
import java.util.Collection;
import java.util.Objects;
import org.apache.lucene.index.DirectoryReader;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Which of the messages that 0.6 has indexed must be indexed again. They are chosen once after an
 * index is opened. That the review is over is recorded only by the index's next commit, so it
 * causes no write and no upload. Thread-safe.
 */
public final class Review {
    private volatile boolean isOver;
    private volatile @Nullable Roaring64NavigableMap chosen;
    private volatile boolean knowsLarge;

    Review(boolean isOver) {
        this.isOver = isOver;
    }

    boolean isOver() {
        return isOver;
    }

    /** Whether {@link #addLarge} is still awaited. */
    public boolean lacksLarge() {
        return !isOver && !knowsLarge;
    }

    /**
     * Adds the messages whose text may exceed the budget, which the index does not know. To be
     * called after {@link #outdated}.
     */
    public synchronized void addLarge(Collection<EmailId> emails) {
        Roaring64NavigableMap all = Objects.requireNonNull(chosen);
        emails.forEach(it -> all.addLong(it.value()));
        knowsLarge = true;
    }

    /** Also true for each message while the choice is open. */
    public synchronized boolean mayChoose(long email) {
        Roaring64NavigableMap known = chosen;
        return lacksLarge() || (known != null && known.contains(email));
    }

    /** All outdated messages that are known so far. */
    synchronized Roaring64NavigableMap outdated(DirectoryReader reader) throws IOException {
        Roaring64NavigableMap ofOtherCauses = OutdatedMail.in(reader, _ -> false);
        if (isOver
                || OutdatedMail.in(reader, _ -> true).getLongCardinality()
                        == ofOtherCauses.getLongCardinality()) {
            isOver = true;
            return ofOtherCauses;
        }
        Roaring64NavigableMap known =
                chosen == null ? OutdatedMail.withOtherSpellings(reader) : chosen;
        chosen = known;
        Roaring64NavigableMap outdated = OutdatedMail.in(reader, known::contains);
        isOver = knowsLarge && outdated.getLongCardinality() == ofOtherCauses.getLongCardinality();
        return outdated;
    }
}
