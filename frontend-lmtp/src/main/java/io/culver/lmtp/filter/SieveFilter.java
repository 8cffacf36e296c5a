package io.culver.lmtp.filter;

import io.culver.lmtp.relay.Outbox;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.DeliveryResult;
import io.culver.lmtp.store.MailStore;
import io.culver.mime.EncodedWords;
import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Undelivered;
import io.culver.model.sieve.FilteredAccount;
import io.culver.model.sieve.GlobalScripts;
import io.culver.sieve.ScriptSequence;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Filters mail by Sieve scripts. A script can take a core for a second, which would block a carrier
 * of virtual threads. So scripts run on platform threads, fewer than there are cores.
 */
public final class SieveFilter implements AutoCloseable {
    /** So many that two accounts rarely have the same. */
    private static final int TURNS = 1024;

    private final FilterConfig config;
    private final MailStore store;
    private final Outbox outbox;
    private final Clock clock;
    private final RecentReplies replies = new RecentReplies();
    private final ExecutorService ownThreads = threads("sieve-");

    /**
     * Each account has one script at a time in a pool, so that a costly one delays the others by
     * one run at most.
     */
    private final List<Lock> turns =
            Stream.<Lock>generate(() -> new ReentrantLock(true)).limit(TURNS).toList();

    /** For users without a script: their mail does not wait for the scripts of others. */
    private final ExecutorService globalThreads = threads("sieve-global-");

    /** With the stored scripts that a mailbox node has returned last. */
    private volatile GlobalFilter global;

    public SieveFilter(FilterConfig config, MailStore store, Outbox outbox, Clock clock) {
        this.config = config;
        this.store = store;
        this.outbox = outbox;
        this.clock = clock;
        global = new GlobalFilter(config, GlobalScripts.NONE);
    }

    private static ExecutorService threads(String name) {
        return Executors.newFixedThreadPool(
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                Thread.ofPlatform().name(name, 0).daemon().factory());
    }

    /**
     * Delivers a message as the scripts decide. If a script or an action fails, the message is in
     * INBOX. That takes one call if the account has no script, and those for all users only keep
     * the message.
     *
     * @param leaveSlot lets another delivery begin while this one waits for the relay
     * @throws MailException if the account cannot take mail at the moment
     * @throws RedirectDeferredException if the relay cannot
     */
    public FilterResult deliver(Arrival mail, Runnable leaveSlot) {
        try {
            return storeOrFilter(mail, leaveSlot);
        } catch (MailException refusal) {
            if (refusal.error() == MailError.OVER_QUOTA) {
                note(mail, parsed(mail.message()), Undelivered.Reason.OVER_QUOTA);
            }
            throw refusal;
        }
    }

    /** The time as scripts see it: one moment, in the local zone. RFC 5260 §4.1, §5 */
    private Clock now() {
        return Clock.fixed(clock.instant(), config.zone());
    }

    private void note(Arrival mail, ParsedMessage message, Undelivered.Reason reason) {
        var envelope = message.envelope();
        store.note(
                mail.recipient().account(),
                new Undelivered(
                        reason,
                        envelope.from().stream()
                                .findFirst()
                                .map(EncodedWords::readable)
                                .orElse(mail.sender()),
                        envelope.subject().map(EncodedWords::decode).orElse(""),
                        envelope.messageId().map(it -> it.toString().strip()).orElse("")));
    }

    private static Undelivered.Reason reason(Outcome outcome) {
        if (outcome.actions().stream().anyMatch(Action.Reject.class::isInstance)) {
            return Undelivered.Reason.REJECTED;
        }
        return outcome.actions().stream().anyMatch(Action.Redirect.class::isInstance)
                ? Undelivered.Reason.FORWARDED
                : Undelivered.Reason.DISCARDED;
    }

    private FilterResult storeOrFilter(Arrival mail, Runnable leaveSlot) {
        GlobalFilter known = global;
        Optional<ParsedMessage> message =
                known.isEmpty() ? Optional.empty() : Optional.of(parsed(mail.message()));
        boolean isNeeded =
                message.map(it -> delivery(mail, it, MailboxName.INBOX))
                        .filter(it ->
                                !run(globalThreads, () -> known.onlyKeeps(it, now()), _ -> false))
                        .isPresent();
        return switch (store.deliver(
                mail.recipient(), mail.id(), mail.message(), known.offer(isNeeded))) {
            case DeliveryResult.Stored() -> new FilterResult.Accepted();
            case DeliveryResult.NeedsFilter(var account) ->
                    filter(
                            mail,
                            message.orElseGet(() -> parsed(mail.message())),
                            account,
                            account.global().map(this::learn).orElse(known),
                            leaveSlot);
        };
    }

    private GlobalFilter learn(GlobalScripts stored) {
        GlobalFilter known = global;
        GlobalFilter learned =
                known.storedVersion().equals(stored.version())
                        ? known
                        : new GlobalFilter(config, stored);
        global = learned;
        return learned;
    }

    private FilterResult filter(
            Arrival mail,
            ParsedMessage message,
            FilteredAccount account,
            GlobalFilter forAll,
            Runnable leaveSlot) {
        var recipient = new RecipientAccount(account, mail.address());
        Delivery delivery = delivery(mail, message, account.mailbox());
        ScriptSequence scripts = forAll.around(account.script());
        Outcome decided = decide(mail, account, () -> scripts.run(delivery, recipient, now()));
        Outcome outcome =
                new PermittedOutcome(mail.recipient(), recipient, delivery, store, decided).get();
        String id = mail.isQueued() ? mail.id().toString() : "";
        var actions = new RecipientActions(mail, message, store);
        try (Relay.Connection relay = outbox.connection(mail.recipient().account(), leaveSlot)) {
            var senders = new ScriptSenders(mail, outcome, store, config.allowsAnySender());
            var outgoing = new OutgoingMail(mail, actions, senders, relay, outbox, config);
            FilterResult result =
                    new FilteredDelivery(
                                    recipient, delivery, outcome, id, actions, outgoing, replies,
                                    clock)
                            .deliver();
            if (!actions.hasStored()) {
                note(mail, message, reason(outcome));
            }
            return result;
        } catch (RuntimeException failure) {
            if (!actions.hasStored()) {
                throw failure;
            }
            actions.failed(failure);
            return new FilterResult.Accepted();
        }
    }

    private Outcome decide(Arrival mail, FilteredAccount account, Callable<Outcome> scripts) {
        ExecutorService threads = account.script().isEmpty() ? globalThreads : ownThreads;
        Lock turn = turns.get(Math.floorMod(mail.recipient().account().hashCode(), TURNS));
        turn.lock();
        try {
            Outcome outcome = run(threads, scripts, fault -> kept(account, fault));
            return mail.recipient().isSuspended()
                    ? SuspendedOutcome.of(outcome, account.mailbox())
                    : outcome;
        } finally {
            turn.unlock();
        }
    }

    private Delivery delivery(Arrival mail, ParsedMessage message, MailboxName mailbox) {
        return new Delivery(
                message,
                mail.message()::open,
                mail.sender(),
                mail.address(),
                mailbox,
                config.environment().withRemoteIp(mail.client()));
    }

    private static ParsedMessage parsed(Content content) {
        var reader = new MessageReader();
        content.read(octets -> reader.accept(octets, 0, octets.length));
        return reader.finish();
    }

    /**
     * The outcome after a fault of the interpreter, which the MTA's next attempt would meet again.
     */
    private static Outcome kept(FilteredAccount account, Throwable fault) {
        var failure =
                new Outcome.Failure(
                        account.script().isEmpty()
                                ? Optional.of("The interpreter")
                                : Optional.empty(),
                        new IllegalStateException("the script cannot be run: " + fault, fault));
        return new Outcome(
                List.of(Action.Store.unchanged(account.mailbox())),
                Set.of(),
                List.of(),
                Optional.of(failure),
                Optional.empty());
    }

    private static <T> T run(
            ExecutorService threads, Callable<T> scripts, Function<Throwable, T> ifFailed) {
        try {
            return threads.submit(scripts).get();
        } catch (InterruptedException e) {
            throw MailException.interrupted();
        } catch (ExecutionException e) {
            return ifFailed.apply(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    @Override
    public void close() {
        ownThreads.shutdownNow();
        globalThreads.shutdownNow();
    }
}
