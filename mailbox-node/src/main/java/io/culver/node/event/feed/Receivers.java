package io.culver.node.event.feed;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.work.Step;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.event.domain.EventKind;
import io.culver.node.event.domain.EventReceiver;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Adds, shows and removes receivers, and serves those without an address. Thread-safe. */
public final class Receivers {
    /** Standard Webhooks asks for 24 to 64. */
    private static final int KEY_OCTETS = 32;

    /** Lower numbers of positions are kept for receivers inside Culver. */
    private static final int FIRST_NUMBER = 256;

    private final EventEnvironment node;
    private final Feeds feeds;
    private final StoredReceivers stored;

    public Receivers(EventEnvironment node, Feeds feeds) {
        this.node = node;
        this.feeds = feeds;
        stored = node.receivers();
    }

    /**
     * Adds a receiver. It gets the events of all changes that begin after this has returned. Fails
     * with {@code ALREADY_EXISTS} or {@code LIMIT}.
     */
    public EventReceiver add(
            EventReceiver.Name name,
            Set<EventKind> kinds,
            Optional<URI> address,
            Optional<EventReceiver.Owner> owner) {
        requireRoom(name, stored.all());
        LoginsByAccountId names = node.names();
        names.recordAll(entry ->
                name.domain().isEmpty() || names.domainOf(entry.login()).equals(name.domain()));
        List<EventReceiver> others = stored.all();
        requireRoom(name, others);
        var key = new byte[KEY_OCTETS];
        node.random().nextBytes(key);
        Instant now = node.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        var receiver =
                new EventReceiver(
                        name, newNumber(others), kinds, address, Secret.of(key), now, false, owner);
        if (!stored.add(receiver)) {
            throw taken();
        }
        awaitNotice();
        return receiver;
    }

    private static void requireRoom(EventReceiver.Name name, List<EventReceiver> all) {
        if (all.stream().anyMatch(it -> it.name().equals(name))) {
            throw taken();
        }
        if (all.stream().filter(it -> it.name().domain().equals(name.domain())).count()
                >= EventLimits.RECEIVERS_OF_A_DOMAIN) {
            throw new MailException(
                    MailError.LIMIT,
                    "There can be %d receivers for %s"
                            .formatted(
                                    EventLimits.RECEIVERS_OF_A_DOMAIN,
                                    name.domain().isPresent() ? "a domain" : "all domains"));
        }
        if (all.size() >= EventLimits.RECEIVERS) {
            throw new MailException(
                    MailError.LIMIT,
                    "There can be %d receivers in all".formatted(EventLimits.RECEIVERS));
        }
    }

    private static MailException taken() {
        return new MailException(MailError.ALREADY_EXISTS, "A receiver has this name");
    }

    /** An even one, as a receiver also has the next. */
    private int newNumber(List<EventReceiver> others) {
        return IntStream.generate(() -> node.random().nextInt(FIRST_NUMBER, Integer.MAX_VALUE) & ~1)
                .filter(number -> others.stream().noneMatch(it -> it.number() == number))
                .findFirst()
                .orElseThrow();
    }

    /** Returns once all nodes know the present receivers. */
    private void awaitNotice() {
        feeds.refresh();
        try {
            if (!node.peers().equals(Peers.NONE)) {
                Step.pause(0, () -> node.pause().forAbout(EventLimits.NOTICE_TIME));
            }
        } catch (CancellationException _) {
            throw new MailException(MailError.OUTCOME_UNKNOWN, "The node is stopping");
        }
    }

    /** All receivers, in the order of their names. */
    public List<EventReceiver> all() {
        return stored.all();
    }

    /** The names of the receivers that meet a condition. */
    public List<EventReceiver.Name> names(Predicate<EventReceiver> condition) {
        return all().stream().filter(condition).map(EventReceiver::name).toList();
    }

    /** Fails with {@code NO_SUCH_TARGET} if no receiver has this name. */
    public EventReceiver require(EventReceiver.Name name) {
        return stored.find(name)
                .orElseThrow(() -> new MailException(MailError.NO_SUCH_TARGET, "No such receiver"));
    }

    /** Deletes a receiver with its positions, or completes that. Returns false if there is none. */
    public boolean remove(EventReceiver.Name name) {
        Optional<EventReceiver> found = stored.find(name);
        if (found.isEmpty()) {
            return stored.deleteUnreadable(name);
        }
        stored.markRemoved(found.get());
        awaitNotice();
        for (StoredPositions positions : positionsOf(found.get())) {
            for (DirectorySlice slice : positions.receiver().slices()) {
                positions.forEach(
                        slice,
                        account ->
                                positions
                                        .find(account)
                                        .ifPresent(row -> positions.forget(account, row)));
            }
        }
        stored.delete(found.get());
        return true;
    }

    private List<StoredPositions> positionsOf(EventReceiver receiver) {
        return List.of(node.positionsOf(receiver, false), node.positionsOf(receiver, true));
    }

    /** The number of accounts that may have events for a receiver, up to a bound. */
    public int waitingAccounts(EventReceiver receiver) {
        Set<AccountId> waiting = new HashSet<>();
        for (StoredPositions positions : positionsOf(receiver)) {
            positions.receiver().slices().stream()
                    .takeWhile(_ -> waiting.size() < EventLimits.COUNTED_ACCOUNTS)
                    .forEach(slice -> positions.forEach(slice, waiting::add));
        }
        return Math.min(waiting.size(), EventLimits.COUNTED_ACCOUNTS);
    }

    public Optional<EventReceiver.Failure> lastError(EventReceiver receiver) {
        return stored.lastError(receiver);
    }

    /**
     * Passes on the events that a receiver has not confirmed, and all further ones. Ends only by an
     * exception.
     *
     * @param out takes each batch, and nothing as a sign of life
     */
    public void follow(EventReceiver.Name name, Consumer<Optional<EventBatch>> out) {
        List<Feed> fetched = fetchedBy(name);
        var stream = new EventStream(fetched, out, feeds::isLeaving);
        // It takes a place among the node's work only while it reads a log.
        fetched.getFirst().streaming(() -> Step.pause(0, stream::run));
    }

    /** Records that a receiver has handled events. Receipts may be repeated, and in any order. */
    public void confirm(EventReceiver.Name name, List<Receipt> receipts) {
        List<Feed> fetched = fetchedBy(name);
        for (int i = 0; i < receipts.size(); i++) {
            Receipt receipt = receipts.get(i);
            if (!fetched.stream()
                    .filter(it -> it.isOfAlarms() == receipt.isOfAlarms())
                    .allMatch(it -> it.confirm(receipt))) {
                throw new MailException(
                        MailError.INVALID,
                        "receipts[%d]: is ahead of its account; those before it are confirmed"
                                .formatted(i));
            }
        }
    }

    private List<Feed> fetchedBy(EventReceiver.Name name) {
        EventReceiver receiver = require(name);
        if (receiver.address().isPresent()) {
            throw new MailException(
                    MailError.CANNOT, "This receiver gets its events by calls to its address");
        }
        if (feeds.of(receiver).isEmpty()) {
            feeds.refresh();
        }
        List<Feed> found = feeds.of(receiver);
        if (found.isEmpty() || receiver.isRemoved()) {
            throw new MailException(MailError.CANNOT, "The receiver was removed");
        }
        return found;
    }

    /** The events of the logs, or the alarms, for those who keep their own positions. */
    public EventSource source(boolean ofAlarms) {
        return node.source(ofAlarms);
    }
}
