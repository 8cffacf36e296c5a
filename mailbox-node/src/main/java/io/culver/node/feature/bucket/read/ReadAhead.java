package io.culver.node.feature.bucket.read;

import com.github.benmanes.caffeine.cache.Cache;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.runtime.Parallel;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Notices downloads of old mail, upwards or downwards, and reads the next messages meanwhile: the
 * more, the longer a download has lasted. Thread-safe.
 */
final class ReadAhead {
    /**
     * Email ids that a download may skip: the messages of a mailbox are mixed with those of others.
     */
    private static final int NEAR = 2 * Label.EMAILS;

    /** Octets that are read ahead for each one that a download has taken. */
    private static final int GROWTH = 4;

    private static final int ACCOUNTS = 10_000;

    private final KnownLabels labels;
    private final Ranges ranges;
    private final BucketReads reads;
    private final Executor threads;
    private final long octetsMax;

    /** The latest first. */
    private final Cache<AccountId, Deque<Download>> downloads;

    ReadAhead(
            KnownLabels labels,
            Ranges ranges,
            BucketReads reads,
            Executor threads,
            Clock clock,
            long octetsMax) {
        this.labels = labels;
        this.ranges = ranges;
        this.reads = reads;
        this.threads = threads;
        this.octetsMax = octetsMax;
        downloads = KnownLabels.cache(clock).maximumSize(ACCOUNTS).build();
    }

    /** Whether the account has just read from a bucket. */
    boolean isActive(AccountId account) {
        return downloads.getIfPresent(account) != null;
    }

    /** Takes note of chunks that are being read, which are not none. */
    void follow(AccountId account, List<Chunk> chunks) {
        for (Chunk chunk : chunks) {
            int next = chunk.index() + ObjectLimits.REQUEST_CHUNKS / 2;
            if (next % ObjectLimits.REQUEST_CHUNKS == 0
                    && next < chunk.location().message().chunks()
                    && reads.isIdle()) {
                ranges.cover(List.of(chunk.location().around(next)), BucketReads.FASTEST);
            }
        }
        LongSummaryStatistics emails =
                chunks.stream().mapToLong(it -> it.email().value()).summaryStatistics();
        long octets =
                chunks.stream()
                        .mapToLong(it -> it.location().message().lengths().get(it.index()))
                        .sum();
        Download download = nearest(account, emails);
        download.advance(emails, Math.min(GROWTH * octets, octetsMax), octetsMax)
                .ifPresent(it -> Parallel.start(threads, () -> read(account, it, download)));
    }

    private synchronized Download nearest(AccountId account, LongSummaryStatistics emails) {
        Deque<Download> all =
                Objects.requireNonNullElseGet(downloads.getIfPresent(account), ArrayDeque::new);
        Download nearest =
                all.stream()
                        .filter(it -> it.distance(emails) <= NEAR)
                        .min(Comparator.comparingLong(it -> it.distance(emails)))
                        .orElseGet(Download::new);
        all.remove(nearest);
        all.addFirst(nearest);
        if (all.size() > ObjectLimits.DOWNLOADS) {
            all.removeLast();
        }
        downloads.put(account, all);
        return nearest;
    }

    /**
     * What is to be read ahead.
     *
     * @param after the email id before the first one
     * @param step 1 or -1
     */
    private record Stretch(long after, int step, long octets) {}

    private void read(AccountId account, Stretch stretch, Download download) {
        long last = stretch.after;
        try {
            List<Extent> extents = new ArrayList<>();
            long octets = 0;
            int ids = reads.isIdle() ? ObjectLimits.AHEAD_LABELS * Label.EMAILS : 0;
            for (int i = 0; i < ids && octets < stretch.octets && last + stretch.step > 0; i++) {
                last += stretch.step;
                var email = new EmailId(last);
                Optional<Extent> next =
                        labels.label(account, Label.partition(email))
                                .locate(account, email)
                                .filter(it -> it.parcel().stage().mayLackRows())
                                .map(it -> it.around(0));
                next.ifPresent(extents::add);
                octets += next.map(Extent::length).orElse(0);
            }
            ranges.cover(extents, BucketReads.FASTEST);
        } catch (MailException _) {
            // The download fails in the same way when it gets there.
        } finally {
            download.reached(stretch, last);
        }
    }

    /** Reads of neighbouring messages. */
    private static final class Download {
        private long position;
        private int step;
        private long messages;
        private long earned;

        /**
         * When the download passes this email id, it is in the last stretch that was read ahead,
         * and the next one is due.
         */
        private long mark;

        /** The last email id that was read ahead. */
        private long frontier;

        private boolean isReading;

        synchronized long distance(LongSummaryStatistics emails) {
            return Math.min(
                    Math.abs(emails.getMin() - position), Math.abs(emails.getMax() - position));
        }

        synchronized Optional<Stretch> advance(
                LongSummaryStatistics emails, long octets, long octetsMax) {
            earned = Math.min(earned + octets, octetsMax);
            if (emails.getMin() == position && emails.getMax() == position) {
                return Optional.empty();
            }
            int direction = messages > 0 && emails.getMax() < position ? -1 : 1;
            position = direction > 0 ? emails.getMax() : emails.getMin();
            messages += emails.getCount();
            if (direction != step) {
                step = direction;
                frontier = position;
                mark = position - step;
            }
            if (isReading || messages < ObjectLimits.AHEAD_AFTER || (position - mark) * step <= 0) {
                return Optional.empty();
            }
            isReading = true;
            mark = (frontier - position) * step > 0 ? frontier : position;
            return Optional.of(new Stretch(mark, step, earned));
        }

        synchronized void reached(Stretch stretch, long last) {
            isReading = false;
            frontier = stretch.step == step ? last : frontier;
        }
    }
}
