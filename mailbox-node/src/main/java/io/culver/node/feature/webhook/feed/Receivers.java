package io.culver.node.feature.webhook.feed;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Secret;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.AccountShare;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.proto.log.LogText;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds, shows and removes receivers, and serves those without an address. Thread-safe. */
public final class Receivers {
    /** Standard Webhooks asks for 24 to 64. */
    private static final int KEY_OCTETS = 32;

    /** Lower numbers of positions are kept for receivers inside Culver. */
    private static final int FIRST_NUMBER = 256;

    private final EventEnvironment node;
    private final Feeds feeds;
    private final StoredReceivers stored;
    private volatile Consumer<EventReceiver> remover = _ -> {};

    /** Where the last pages of {@link #read} have ended. */
    private final Cache<AccountId, Bookmark> bookmarks =
            Caffeine.newBuilder()
                    .maximumSize(ReceiverLimits.BOOKMARKS)
                    .executor(Runnable::run)
                    .build();

    public Receivers(EventEnvironment node, Feeds feeds) {
        this.node = node;
        this.feeds = feeds;
        stored = node.receivers();
    }

    /**
     * Adds a receiver. It gets the events of all changes that begin after this has returned. Fails
     * with {@code ALREADY_EXISTS} or {@code LIMIT}.
     *
     * @param preparing records the names of its accounts, and lists its domain
     */
    public EventReceiver add(
            EventReceiver.Name name,
            Set<EventKind> kinds,
            Optional<URI> address,
            Optional<EventReceiver.Owner> owner,
            Runnable preparing) {
        requireRoom(name, beside(name));
        preparing.run();
        List<EventReceiver> others = beside(name);
        requireRoom(name, others);

        Instant now = node.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        var receiver =
                new EventReceiver(
                        name, newNumber(others), kinds, address, newKey(), now, false, owner, true);
        if (!stored.add(receiver)) {
            throw taken();
        }
        awaitNotice(receiver);
        return receiver;
    }

    private Secret newKey() {
        var key = new byte[KEY_OCTETS];
        node.random().nextBytes(key);
        return Secret.of(key);
    }

    /** The receivers that count for the bounds of this one. */
    private List<EventReceiver> beside(EventReceiver.Name name) {
        List<EventReceiver> others = new ArrayList<>(stored.common().receivers());
        name.domain().ifPresent(_ -> others.addAll(stored.sharing(name.domain())));
        return others;
    }

    private void requireRoom(EventReceiver.Name name, List<EventReceiver> all) {
        if (all.stream().anyMatch(it -> it.name().equals(name))) {
            throw taken();
        }
        if (all.stream().filter(it -> it.name().domain().equals(name.domain())).count()
                >= EventLimits.RECEIVERS_OF_A_DOMAIN) {
            throw new MailException(
                    MailError.LIMIT,
                    "There can be %s receivers for %s"
                            .formatted(
                                    EventLimits.RECEIVERS_OF_A_DOMAIN,
                                    name.domain().isPresent() ? "a domain" : "all domains"));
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

    private void announce(EventReceiver receiver) {
        if (receiver.sharesPositions() && receiver.name().domain().isPresent()) {
            stored.announce();
        }
        feeds.refresh();
    }

    /** Returns once all nodes know of a change of this receiver. */
    public void awaitNotice(EventReceiver receiver) {
        announce(receiver);
        try {
            if (!node.peers().equals(Peers.NONE)) {
                Step.pause(() -> node.pause().forAbout(EventLimits.NOTICE_TIME));
            }
        } catch (CancellationException _) {
            throw new MailException(MailError.OUTCOME_UNKNOWN, "The node is stopping");
        }
    }

    /**
     * The receivers of some domains, by a read for each. The first page also has all other
     * receivers.
     */
    public List<EventReceiver> page(boolean isFirst, List<DomainName> domains) {
        return stored.page(isFirst, domains);
    }

    /** The receivers of these domains, in the order of their names. */
    public List<EventReceiver> of(Set<DomainName> domains) {
        return stored.of(domains);
    }

    /** The names of a domain's receivers, also of those that are unreadable. */
    public List<EventReceiver.Name> namesOf(DomainName domain) {
        return stored.namesOf(domain);
    }

    /**
     * Whether the registry of another store has this very receiver, and has not begun to remove it.
     */
    public boolean isIn(Registry other, EventReceiver receiver) {
        return new StoredReceivers(other, stored.secrets())
                .find(receiver.name())
                .filter(it -> it.number() == receiver.number() && !it.isRemoved())
                .isPresent();
    }

    public Optional<EventReceiver> find(EventReceiver.Name name) {
        return stored.find(name);
    }

    /** Fails with {@code NO_SUCH_TARGET} if no receiver has this name. */
    public EventReceiver require(EventReceiver.Name name) {
        return stored.find(name)
                .orElseThrow(() -> new MailException(MailError.NO_SUCH_TARGET, "No such receiver"));
    }

    /** As {@link #require}; fails with {@code CANNOT} if it has no address. */
    public EventReceiver requireCalled(EventReceiver.Name name) {
        return Optional.of(require(name))
                .filter(it -> it.address().isPresent())
                .orElseThrow(() ->
                        new MailException(
                                MailError.CANNOT,
                                "This receiver has no address: it fetches its events"));
    }

    /** Returns the new key once all nodes sign with it. */
    public Secret renewKey(EventReceiver.Name name) {
        EventReceiver before = requireCalled(name);
        EventReceiver next =
                before.withKey(newKey(), node.clock().instant().plus(EventLimits.FORMER_KEY_TIME));
        replace(before, next);
        awaitNotice(next);
        return next.key();
    }

    /**
     * Gives a receiver to another administrator, or to the operator. Other nodes notice within
     * seconds.
     */
    public void setOwner(EventReceiver receiver, Optional<EventReceiver.Owner> owner) {
        if (!receiver.owner().equals(owner)) {
            replace(receiver, receiver.ownedBy(owner));
            announce(receiver);
        }
    }

    private void replace(EventReceiver before, EventReceiver next) {
        if (!stored.replace(before, next)) {
            throw new MailException(
                    MailError.UNAVAILABLE, "The receiver is being changed by others; try again");
        }
    }

    /** Stores why a call has failed. */
    public void note(EventReceiver receiver, String reason) {
        stored.note(
                receiver,
                new EventReceiver.Failure(
                        node.clock().instant(), LogText.of(reason, EventLimits.ERROR_LENGTH)));
    }

    /** Sets what deletes further data of a receiver. */
    public void onRemoval(Consumer<EventReceiver> other) {
        remover = other;
    }

    /** Deletes a receiver with its positions, or completes that. Returns false if there is none. */
    public boolean remove(EventReceiver.Name name) {
        Optional<EventReceiver> found = stored.find(name);
        if (found.isEmpty()) {
            return stored.deleteUnreadable(name);
        }
        stored.markRemoved(found.get());
        awaitNotice(found.get());
        forgetPositions(found.get(), false);
        forgetPositions(found.get(), true);
        remover.accept(found.get());
        stored.delete(found.get());
        return true;
    }

    /**
     * The shared positions of a domain's receiver are left to the next listing, which reads all
     * domains anyway.
     */
    private void forgetPositions(EventReceiver receiver, boolean ofAlarms) {
        if (!receiver.sharesPositions()) {
            StoredPositions own = node.positionsOf(receiver, ofAlarms);
            node.withPosition(receiver, ofAlarms)
                    .forEach(account ->
                            own.find(account).ifPresent(row -> own.forget(account, row)));
        } else if (receiver.name().domain().isEmpty()) {
            node.withPosition(receiver, ofAlarms)
                    .forEach(it -> node.shared().forget(it, receiver.positionKey(ofAlarms)));
        }
    }

    /** The number of accounts that may have events for a receiver, up to a bound. */
    public int waitingAccounts(EventReceiver receiver) {
        node.shared().storeAll();
        return (int)
                Stream.concat(waiting(receiver, false), waiting(receiver, true))
                        .distinct()
                        .limit(EventLimits.COUNTED_ACCOUNTS)
                        .count();
    }

    private Stream<AccountId> waiting(EventReceiver receiver, boolean ofAlarms) {
        return receiver.sharesPositions() && !ofAlarms
                ? node.shared()
                        .waitingFor(receiver.positionKey(false))
                        .filter(it -> hasEntries(it.getKey(), it.getValue()))
                        .map(Map.Entry::getKey)
                : node.withPosition(receiver, ofAlarms);
    }

    /** The cover of a node that has died keeps a position at the end of the log. */
    private boolean hasEntries(AccountId account, AccountPositions.Waiting it) {
        ModSeq known = it.position().known();
        return !it.reached().isAtEnd()
                || !known.isAfter(it.lastBase())
                || node.owners()
                        .lastChanges(List.of(account))
                        .getOrDefault(account, known)
                        .isAfter(known);
    }

    public Optional<EventReceiver.Failure> lastError(EventReceiver receiver) {
        return stored.lastError(receiver);
    }

    /**
     * Passes on the events that a receiver has not confirmed, and all further ones. Ends only by an
     * exception.
     *
     * @param out takes each batch, and nothing as a sign of life; must be thread-safe
     */
    public void follow(
            EventReceiver.Name name, AccountShare share, Consumer<Optional<EventBatch>> out) {
        List<Feed> fetched = fetchedBy(name);
        var stream = new EventStream(fetched, share, out, feeds::isLeaving);
        // It takes a place among the node's work only while it reads a log.
        fetched.getFirst().streaming(share, () -> Step.pause(stream::run));
    }

    /** Records that a receiver has handled events. Receipts may be repeated, and in any order. */
    public void confirm(EventReceiver.Name name, List<Receipt> receipts) {
        List<Feed> fetched = fetchedBy(name);
        Collection<List<Receipt>> byAccount =
                receipts.stream().collect(Collectors.groupingBy(Receipt::account)).values();
        OptionalInt ahead =
                Parallel.map(
                                node.threads(),
                                EventLimits.ACCOUNTS_AT_ONCE,
                                byAccount,
                                it -> confirmUntilAhead(fetched, it))
                        .stream()
                        .flatMap(Optional::stream)
                        .mapToInt(receipts::indexOf)
                        .min();
        if (ahead.isPresent()) {
            throw new MailException(
                    MailError.INVALID,
                    "receipts[%s]: is ahead of its account; those before it are confirmed"
                            .formatted(ahead.getAsInt()));
        }
    }

    private static Optional<Receipt> confirmUntilAhead(List<Feed> fetched, List<Receipt> receipts) {
        return receipts.stream()
                .filter(receipt ->
                        fetched.stream()
                                .anyMatch(it ->
                                        it.isOfAlarms() == receipt.isOfAlarms()
                                                && !it.confirm(receipt)))
                .findFirst();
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
    public EventPage read(AccountId account, boolean ofAlarms, LogPosition from, int limit) {
        EventPage page =
                node.source(ofAlarms)
                        .read(
                                account,
                                from,
                                Set.of(EventKind.values()),
                                limit,
                                Optional.ofNullable(bookmarks.asMap().remove(account)));
        page.bookmark().filter(_ -> !page.isLast()).ifPresent(it -> bookmarks.put(account, it));
        return page;
    }
}
