package io.culver.node.frame.walk;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.node.frame.walk.job.News;
import java.util.List;
import java.util.stream.IntStream;

/** The slices of the directory from {@code first} on and below {@code end}. */
public record SliceRange(int first, int end) {
    /** Receives the news of one range after the other, as a {@link WalkListener} does. */
    public interface Listener {
        void news(News news);

        /** This range and all before it are done. */
        void ended(SliceRange range);
    }

    /** The slices from this one on, in ranges of which about {@code count} cover the directory. */
    public static List<SliceRange> divide(int from, int count) {
        int size = Math.ceilDiv(DirectorySlice.COUNT, count);
        return IntStream.iterate(from, it -> it < DirectorySlice.COUNT, it -> it + size)
                .mapToObj(it -> new SliceRange(it, Math.min(it + size, DirectorySlice.COUNT)))
                .toList();
    }

    public List<DirectorySlice> slices() {
        return DirectorySlice.ALL.subList(first, end);
    }

    /** Chooses its node, as an account's id does. */
    AccountId id() {
        return SharingRecords.derived("slices", Integer.toString(first));
    }
}
