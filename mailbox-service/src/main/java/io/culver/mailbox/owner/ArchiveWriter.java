package io.culver.mailbox.owner;

import io.culver.mailbox.codec.ArchiveCodec;
import io.culver.mailbox.codec.RetainedPast.Archive;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Copies entries into archives before they are trimmed from the log, and merges small adjacent
 * archives.
 */
final class ArchiveWriter {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final ObjectWriter writer;

    ArchiveWriter(AccountId account, OwnerEnvironment environment, ObjectWriter writer) {
        this.account = account;
        this.environment = environment;
        this.writer = writer;
    }

    /**
     * Archives the entries of the log up to the new floor. Returns the plan with the new archives.
     */
    RetentionPlan archive(RetentionPlan plan, Head head, ModSeq floor) {
        List<Archive> archives = new ArrayList<>(plan.archives());
        LogReader log = new LogReader(account, environment.log());
        Batch batch = new Batch(head.floor().next());
        for (ModSeq last = head.floor(); floor.isAfter(last); ) {
            for (LogReader.Step step : log.after(last, head)) {
                last = step.seq();
                if (last.isAfter(floor)) {
                    break;
                }
                batch.add(step.stored());
                if (batch.octets >= RetentionLimits.ARCHIVE_OCTETS) {
                    archives.add(write(batch));
                    batch = new Batch(last.next());
                }
            }
        }
        if (!batch.entries.isEmpty()) {
            archives.add(write(batch));
        }
        List<ObjectId> merged = new ArrayList<>();
        merge(archives, merged);
        return plan.with(archives, merged);
    }

    private Archive write(Batch batch) {
        var object = writer.write(id -> ArchiveCodec.encode(batch.entries, id));
        return new Archive(object.id(), batch.first, batch.entries.size(), object.octets());
    }

    /**
     * Merges the adjacent archives with the smallest total size, until there are few archives or
     * the merged one would be too large.
     */
    private void merge(List<Archive> archives, List<ObjectId> merged) {
        while (archives.size() > RetentionLimits.SMALL_ARCHIVES) {
            Optional<List<Archive>> found =
                    IntStream.rangeClosed(0, archives.size() - RetentionLimits.MERGED_ARCHIVES)
                            .mapToObj(i -> run(archives, i))
                            .filter(ArchiveWriter::isOfOneLife)
                            .min(Comparator.comparingLong(ArchiveWriter::octets))
                            .filter(it -> octets(it) <= RetentionLimits.ARCHIVE_OCTETS);
            if (found.isEmpty()) {
                return;
            }
            List<Archive> cheapest = found.get();
            Batch batch = new Batch(cheapest.getFirst().first());
            for (Archive it : cheapest) {
                ArchiveCodec.decode(environment.snapshots().get(account, it.id()), it.id())
                        .forEach(batch::add);
                merged.add(it.id());
            }
            Archive whole = write(batch);
            cheapest.clear(); // removes them from the list, of which this is a view
            archives.add(positionOf(whole, archives), whole);
        }
    }

    private static List<Archive> run(List<Archive> archives, int from) {
        return archives.subList(from, from + RetentionLimits.MERGED_ARCHIVES);
    }

    /** The entries of an archive have consecutive numbers. */
    private static boolean isOfOneLife(List<Archive> run) {
        return run.getLast().last().value() - run.getFirst().first().value() + 1
                == run.stream().mapToLong(Archive::count).sum();
    }

    private static long octets(List<Archive> archives) {
        return archives.stream().mapToLong(Archive::octets).sum();
    }

    private static int positionOf(Archive archive, List<Archive> archives) {
        int position = 0;
        while (position < archives.size()
                && archive.first().isAfter(archives.get(position).first())) {
            position++;
        }
        return position;
    }

    /** The entries of one archive. */
    private static final class Batch {
        private final ModSeq first;
        private final List<Octets> entries = new ArrayList<>();
        private long octets;

        Batch(ModSeq first) {
            this.first = first;
        }

        void add(Octets entry) {
            entries.add(entry);
            octets += entry.size();
        }
    }
}
