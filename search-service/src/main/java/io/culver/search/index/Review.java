package io.culver.search.index;

import java.io.IOException;
import java.util.function.Supplier;
import org.apache.lucene.index.DirectoryReader;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Which of the messages that 0.6 and 0.7 have indexed must be indexed again: those whose text they
 * have cut, and those of 0.6 with other spellings. They are chosen once after an index is opened,
 * until a commit records that none is left. Thread-safe.
 */
public final class Review {
    private final boolean hasSpellings;
    private final Object choosing = new Object();
    private volatile boolean isOver;
    private volatile boolean mayMissText;
    private volatile @Nullable Roaring64NavigableMap respelled;

    /** Null until they are chosen. */
    private volatile @Nullable Roaring64NavigableMap cut;

    /**
     * @param hasSpellings whether messages of 0.6 may still have other spellings
     */
    Review(boolean isOver, boolean hasSpellings) {
        this.isOver = isOver;
        this.mayMissText = !isOver;
        this.hasSpellings = hasSpellings;
    }

    boolean isOver() {
        return isOver;
    }

    /** Whether a message may be cut, so that bodies must not be searched yet. */
    public boolean mayMissText() {
        return mayMissText;
    }

    /** Whether {@link #chooseCut} is still awaited. */
    public boolean lacksCut() {
        return !isOver && cut == null;
    }

    /** Finds out which messages were cut, unless that is known. Further callers wait. */
    public void chooseCut(Supplier<Roaring64NavigableMap> choice) {
        synchronized (choosing) {
            if (lacksCut()) {
                Roaring64NavigableMap chosen = choice.get();
                mayMissText = !chosen.isEmpty();
                cut = chosen;
            }
        }
    }

    /** Whether a message was chosen as cut. */
    public synchronized boolean isCut(long email) {
        Roaring64NavigableMap known = cut;
        return known != null && known.contains(email);
    }

    /** Also true for each message while the choice is open. */
    public synchronized boolean mayChoose(long email) {
        return lacksCut() || isCut(email) || isRespelled(email);
    }

    private boolean isRespelled(long email) {
        Roaring64NavigableMap known = respelled;
        return known != null && known.contains(email);
    }

    /**
     * All outdated messages that are known so far.
     *
     * @param reader the one that searches use
     */
    synchronized Roaring64NavigableMap outdated(DirectoryReader reader) throws IOException {
        if (isOver) {
            return OutdatedMail.in(reader, _ -> false);
        }
        if (hasSpellings && respelled == null) {
            respelled = OutdatedMail.withOtherSpellings(reader);
        }
        if (!lacksCut()) {
            mayMissText = OutdatedMail.hasEarlier(reader, this::isCut);
            isOver = !mayMissText && !OutdatedMail.hasEarlier(reader, this::isRespelled);
        }
        return OutdatedMail.in(reader, it -> isCut(it) || isRespelled(it));
    }
}
