package io.culver.node.event.feed;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The events of all accounts of a receiver without an address. The stream begins at the stored
 * positions, which only confirmations move. It learns of this node's commits at once, and of all
 * others by listing the positions. One thread runs it.
 */
final class EventStream {
    /** How often a stream that waits checks whether it must end. */
    private static final Duration WAIT = Duration.ofMillis(500);

    private record Key(Feed feed, AccountId account) {}

    private record News(Key key, Optional<Bookmark> near) {}

    private final List<Feed> feeds;
    private final Consumer<Optional<EventBatch>> out;
    private final BooleanSupplier isLeaving;

    /** What does not fit is found by the next listing. */
    private final BlockingQueue<News> news =
            new LinkedBlockingQueue<>(ReceiverLimits.WAITING_ACCOUNTS);

    /** The ends of the batches that may be unconfirmed. */
    private final Map<Key, LogPosition> sent = new HashMap<>();

    private long lastLine;

    /**
     * Sends nothing yet.
     *
     * @param out takes each batch, and nothing as a sign of life; throws to end the stream
     * @param isLeaving whether the node stops
     */
    EventStream(List<Feed> feeds, Consumer<Optional<EventBatch>> out, BooleanSupplier isLeaving) {
        this.feeds = feeds;
        this.out = out;
        this.isLeaving = isLeaving;
    }

    /** Ends only by an exception. */
    void run() {
        List<Runnable> ends =
                feeds.stream()
                        .map(feed ->
                                feed.listen((account, base) -> add(new Key(feed, account), base)))
                        .toList();
        try {
            send(Optional.empty());
            while (true) {
                list();
                long listed = System.nanoTime();
                while (System.nanoTime() - listed < EventLimits.STREAM_LISTINGS.toNanos()) {
                    next().ifPresent(it -> serve(it.key(), it.near()));
                }
            }
        } finally {
            ends.forEach(Runnable::run);
        }
    }

    private void add(Key key, Optional<Bookmark> near) {
        boolean hasRoom = news.size() < ReceiverLimits.BOOKMARKS;
        var _ = news.offer(new News(key, near.filter(it -> hasRoom || it.isOutline())));
    }

    private void list() {
        for (Feed feed : feeds) {
            for (DirectorySlice slice : feed.positions().receiver().slices()) {
                stayAlive();
                List<AccountId> accounts = new ArrayList<>();
                feed.positions().forEach(slice, accounts::add);
                accounts.forEach(it -> serve(new Key(feed, it), Optional.empty()));
            }
        }
    }

    private Optional<News> next() {
        stayAlive();
        try {
            return Optional.ofNullable(news.poll(WAIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new MailException(MailError.UNAVAILABLE, "The stream was interrupted");
        }
    }

    private void serve(Key key, Optional<Bookmark> start) {
        if (sent.size() >= EventLimits.UNCONFIRMED_ACCOUNTS) {
            awaitConfirmations();
        }
        Optional<Stored> row = key.feed().positions().find(key.account());
        if (row.isEmpty()) {
            sent.remove(key);
            return;
        }
        boolean isConfirmed = isConfirmed(key, row.get());
        LogPosition from =
                isConfirmed ? row.get().position() : sent.getOrDefault(key, row.get().position());
        Optional<Bookmark> near = start;
        for (int i = 0; i < EventLimits.BATCHES_IN_A_ROW; i++) {
            stayAlive();
            Optional<Feed.Read> read = read(key, row.get(), from, near);
            if (read.isEmpty()) {
                return;
            }
            EventPage page = read.get().page();
            if (!read.get().batch().events().isEmpty()) {
                send(Optional.of(read.get().batch()));
                key.feed().sent(read.get().batch());
                sent.put(key, page.end());
                isConfirmed = false;
            } else if (isConfirmed) {
                key.feed().positions().confirm(key.account(), row.get(), page.end(), page.isLast());
            }
            if (page.isLast()) {
                return;
            }
            from = page.end();
            near = page.bookmark();
        }
        add(key, near);
    }

    /** Absent if the account cannot be read, which must not hold the others back. */
    private Optional<Feed.Read> read(
            Key key, Stored row, LogPosition from, Optional<Bookmark> near) {
        try {
            return Optional.of(key.feed().read(key.account(), from, near));
        } catch (MailException failure) {
            if (failure.error() == MailError.NO_SUCH_ACCOUNT) {
                key.feed().positions().forget(key.account(), row);
            } else {
                key.feed()
                        .health()
                        .report(
                                "The events of an account could not be read: "
                                        + failure.getMessage());
            }
            return Optional.empty();
        }
    }

    private boolean isConfirmed(Key key, Stored row) {
        return row.position().compareTo(sent.getOrDefault(key, row.position())) >= 0;
    }

    private void awaitConfirmations() {
        while (true) {
            for (Key key : List.copyOf(sent.keySet())) {
                stayAlive();
                if (key.feed()
                        .positions()
                        .find(key.account())
                        .map(it -> isConfirmed(key, it))
                        .orElse(true)) {
                    sent.remove(key);
                }
            }
            if (sent.size() <= EventLimits.UNCONFIRMED_ACCOUNTS / 2) {
                return;
            }
            long begun = System.nanoTime();
            while (System.nanoTime() - begun < EventLimits.STREAM_LISTINGS.toNanos()) {
                var _ = next(); // the next listing finds it again
            }
        }
    }

    private void stayAlive() {
        if (isLeaving.getAsBoolean()) {
            throw new MailException(MailError.UNAVAILABLE, "The node is stopping; follow again");
        }
        if (feeds.getFirst().isRemoved()) {
            throw new MailException(MailError.CANNOT, "The receiver was removed");
        }
        if (Context.current().isCancelled()
                || System.nanoTime() - lastLine >= EventLimits.HEARTBEAT.toNanos()) {
            send(Optional.empty()); // fails if the client has left
        }
    }

    private void send(Optional<EventBatch> batch) {
        out.accept(batch);
        lastLine = System.nanoTime();
    }
}
