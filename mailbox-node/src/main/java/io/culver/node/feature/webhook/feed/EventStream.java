package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.domain.AccountShare;
import io.culver.runtime.Parallel;
import io.culver.runtime.Waits;
import io.grpc.Context;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * The events of a share of the accounts of a receiver without an address. The stream begins at the
 * stored positions, which only confirmations move. It learns of this node's commits at once, and of
 * all others by listing the positions. One thread finds the accounts, and further ones serve them.
 */
final class EventStream {
    /** How often a stream that waits checks whether it must end. */
    private static final Duration WAIT = Duration.ofMillis(500);

    private record Key(Feed feed, AccountId account) {}

    private record News(Key key, Optional<Bookmark> near) {}

    private final List<Feed> feeds;
    private final AccountShare share;
    private final Consumer<Optional<EventBatch>> out;
    private final BooleanSupplier isLeaving;

    /** What does not fit is found by the next listing. */
    private final BlockingQueue<News> news =
            new LinkedBlockingQueue<>(ReceiverLimits.WAITING_ACCOUNTS);

    /** The ends of the batches that may be unconfirmed. */
    private final Map<Key, LogPosition> sent = new ConcurrentHashMap<>();

    /** The accounts that are being served, with their feeds that were found since. */
    private final Map<AccountId, Set<Key>> served = new ConcurrentHashMap<>();

    private final Semaphore free = new Semaphore(EventLimits.ACCOUNTS_AT_ONCE);

    /** What ends the stream, the first cause first. */
    private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();

    private volatile long lastLine;

    /**
     * Sends nothing yet.
     *
     * @param out takes each batch, and nothing as a sign of life; throws to end the stream. Is
     *     called concurrently for different accounts
     * @param isLeaving whether the node stops
     */
    EventStream(
            List<Feed> feeds,
            AccountShare share,
            Consumer<Optional<EventBatch>> out,
            BooleanSupplier isLeaving) {
        this.feeds = feeds;
        this.share = share;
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
                    next().ifPresent(it -> begin(it.key(), it.near()));
                }
            }
        } catch (RuntimeException end) {
            failures.add(end);
            throw end;
        } finally {
            ends.forEach(Runnable::run);
            free.acquireUninterruptibly(EventLimits.ACCOUNTS_AT_ONCE);
        }
    }

    private void add(Key key, Optional<Bookmark> near) {
        boolean hasRoom = news.size() < ReceiverLimits.BOOKMARKS;
        var _ = news.offer(new News(key, near.filter(it -> hasRoom || it.isOutline())));
    }

    private void list() {
        for (Feed feed : feeds) {
            stayAlive();
            feed.withPosition().forEach(it -> begin(new Key(feed, it), Optional.empty()));
        }
    }

    private Optional<News> next() {
        stayAlive();
        return Waits.take(
                () -> Optional.ofNullable(news.poll(WAIT.toMillis(), TimeUnit.MILLISECONDS)),
                MailException::interrupted);
    }

    private void begin(Key key, Optional<Bookmark> near) {
        stayAlive();
        if (!share.contains(key.account())
                || served.computeIfPresent(
                                key.account(),
                                (_, later) -> {
                                    later.add(key);
                                    return later;
                                })
                        != null) {
            return;
        }
        if (served.size() + sent.size() >= EventLimits.UNCONFIRMED_ACCOUNTS) {
            free.acquireUninterruptibly(EventLimits.ACCOUNTS_AT_ONCE);
            free.release(EventLimits.ACCOUNTS_AT_ONCE);
        }
        if (sent.size() >= EventLimits.UNCONFIRMED_ACCOUNTS) {
            awaitConfirmations();
        }
        free.acquireUninterruptibly();
        served.put(key.account(), new LinkedHashSet<>());
        Parallel.start(Parallel.NEW_THREADS, Context.current().wrap(() -> takeTurn(key, near)));
    }

    private void takeTurn(Key key, Optional<Bookmark> near) {
        try {
            Optional<EventPage> last = serve(key, near);
            Set<Key> later = Objects.requireNonNull(served.remove(key.account()));
            last.filter(it -> !it.isLast()).ifPresent(_ -> later.add(key));
            later.forEach(it -> add(it, last.flatMap(EventPage::bookmark)));
        } catch (RuntimeException e) {
            failures.add(e);
        } finally {
            free.release();
        }
    }

    /** Returns the last page that it has read. */
    private Optional<EventPage> serve(Key key, Optional<Bookmark> start) {
        Optional<Stored> row = key.feed().positions().find(key.account());
        if (row.isEmpty()) {
            sent.remove(key);
            return Optional.empty();
        }
        boolean isConfirmed = isConfirmed(key, row.get());
        LogPosition from =
                isConfirmed ? row.get().position() : sent.getOrDefault(key, row.get().position());
        Optional<Bookmark> near = start;
        for (int batches = EventLimits.BATCHES_OF_A_READ;
                ;
                batches += EventLimits.BATCHES_OF_A_READ) {
            stayAlive();
            Optional<Feed.Read> read = read(key, row.get(), from, near);
            if (read.isEmpty()) {
                return Optional.empty();
            }
            EventPage page = read.get().page();
            if (!read.get().batch().events().isEmpty()) {
                read.get().batch().divided().forEach(it -> send(Optional.of(it)));
                key.feed().sent(read.get().batch());
                sent.put(key, page.end());
                isConfirmed = false;
            } else if (isConfirmed) {
                key.feed().positions().confirm(key.account(), row.get(), page.end(), page.isLast());
            }
            if (page.isLast() || batches >= EventLimits.BATCHES_IN_A_ROW) {
                return Optional.of(page);
            }
            from = page.end();
            near = page.bookmark();
        }
    }

    /** Absent if the account cannot be read, which must not hold the others back. */
    private Optional<Feed.Read> read(
            Key key, Stored row, LogPosition from, Optional<Bookmark> near) {
        try {
            return Optional.of(
                    key.feed()
                            .read(
                                    key.account(),
                                    from,
                                    EventLimits.BATCH * EventLimits.BATCHES_OF_A_READ,
                                    near));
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
            for (List<Key> some :
                    sent.keySet().stream()
                            .gather(Gatherers.windowFixed(EventLimits.ACCOUNTS_AT_ONCE))
                            .toList()) {
                stayAlive();
                var _ = Parallel.map(Parallel.NEW_THREADS, some, this::dropIfConfirmed);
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

    private boolean dropIfConfirmed(Key key) {
        return key.feed()
                        .positions()
                        .find(key.account())
                        .map(it -> isConfirmed(key, it))
                        .orElse(true)
                && sent.remove(key) != null;
    }

    private void stayAlive() {
        if (!failures.isEmpty()) {
            throw failures.element();
        }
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
