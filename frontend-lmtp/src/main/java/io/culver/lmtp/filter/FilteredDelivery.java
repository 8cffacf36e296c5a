package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.lmtp.filter.FailureNotice.Kind;
import io.culver.lmtp.relay.AutomaticReply;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.SeenIds;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Carries out what a script decides about one message. If the script or one of its actions fails,
 * the message is in INBOX, and the user gets a notice. RFC 5228 §2.10.6
 *
 * <p>The order lets the MTA deliver the message again without harm: the relay is asked whether it
 * accepts the redirects, the message is stored, and only then it is sent.
 */
final class FilteredDelivery {
    /** Refusals that concern all mailboxes of the account: the message has to be sent again. */
    private static final Set<MailError> OF_ACCOUNT =
            Set.of(
                    MailError.UNAVAILABLE,
                    MailError.OUTCOME_UNKNOWN,
                    MailError.OVER_QUOTA,
                    MailError.NO_SUCH_ACCOUNT,
                    MailError.CORRUPTION);

    /** How long a repeated message is not redirected again: as long as it is not stored again. */
    private static final Duration REPETITION = Duration.ofMinutes(20);

    private final RecipientAccount account;
    private final Delivery delivery;
    private final String deliveryId;
    private final RecipientActions actions;
    private final RecentReplies replies;
    private final Clock clock;
    private final FailureNotice notice = new FailureNotice();

    /** The keys of ids that are not recorded yet, with their lifetimes. */
    private final Map<String, Duration> seen = new HashMap<>();

    /**
     * @param deliveryId the same if the MTA delivers the message again; empty if that cannot be
     *     recognized
     */
    FilteredDelivery(
            RecipientAccount account,
            Delivery delivery,
            String deliveryId,
            RecipientActions actions,
            RecentReplies replies,
            Clock clock) {
        this.account = account;
        this.delivery = delivery;
        this.deliveryId = deliveryId;
        this.actions = actions;
        this.replies = replies;
        this.clock = clock;
    }

    /**
     * Delivers the message. Fails as {@link SieveFilter#deliver}.
     *
     * @param script runs the script
     */
    FilterResult deliver(Supplier<Outcome> script) {
        Outcome outcome = decide(script);
        Optional<Action.Reply> reply =
                all(outcome, Action.Reply.class).stream()
                        .filter(it -> !account.hasSeen(id(it)))
                        .findFirst();
        FilterResult result;
        try {
            storeAndRedirect(outcome);
            List<Action.Reject> rejects = all(outcome, Action.Reject.class);
            result = rejects.isEmpty() ? new FilterResult.Accepted() : refuse(rejects.getFirst());
            notifyUser();
            outcome.seen().forEach(it -> seen.put(SeenIds.key(it.id()), it.lifetime()));
            // Before it is sent: the sender's next message may come while the relay is slow.
            reply.ifPresent(it -> seen.put(SeenIds.key(id(it)), it.interval()));
        } finally {
            remember();
        }
        reply.ifPresent(this::reply);
        return result;
    }

    private static <T extends Action> List<T> all(Outcome outcome, Class<T> kind) {
        return outcome.actions().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private Outcome decide(Supplier<Outcome> script) {
        try {
            return script.get();
        } catch (RuntimeException error) {
            failed(Kind.SCRIPT, "The script", error);
            var keep =
                    new Action.Store(
                            delivery.mailbox(),
                            false,
                            Optional.empty(),
                            Flags.NONE,
                            Optional.empty());
            return new Outcome(List.of(keep), List.of());
        }
    }

    private void storeAndRedirect(Outcome outcome) {
        List<Action.Redirect> redirects =
                all(outcome, Action.Redirect.class).stream()
                        .filter(it -> !account.hasSeen(id(it)))
                        .toList();
        List<Action.Redirect> accepted = new ArrayList<>();
        // The relay still has the envelope that it got last, so that one is sent first.
        for (Action.Redirect redirect : redirects.reversed()) {
            if (isRelayed(redirect, () -> actions.offer(redirect.address(), redirect.header()))) {
                accepted.addFirst(redirect);
            }
        }
        all(outcome, Action.Store.class).forEach(this::store);
        if (accepted.size() < redirects.size()) {
            keepUnchanged();
        }
        accepted.forEach(this::redirect);
    }

    private void store(Action.Store store) {
        try {
            if (store.isCreated() && !account.hasMailbox(store.mailbox())) {
                actions.create(store.mailbox(), store.use());
            }
            actions.store(store.mailbox(), store.flags(), store.header());
            notice.done("It was stored in " + store.mailbox() + ".");
        } catch (MailException refusal) {
            if (OF_ACCOUNT.contains(refusal.error())) {
                throw refusal;
            }
            failed(Kind.STORE, "Storing it in " + store.mailbox(), refusal);
            keepUnchanged();
        }
    }

    private void keepUnchanged() {
        actions.store(MailboxName.INBOX, Flags.NONE, Optional.empty());
        notice.done("It was stored in INBOX.");
    }

    private void redirect(Action.Redirect redirect) {
        if (!isRelayed(redirect, () -> actions.redirect(redirect.address(), redirect.header()))) {
            keepUnchanged();
            return;
        }
        notice.done("It was redirected to " + redirect.address() + ".");
        if (!deliveryId.isEmpty()) {
            seen.put(SeenIds.key(id(redirect)), REPETITION);
        }
    }

    /**
     * Runs a step of a redirect. A temporary failure defers the message only while nothing is
     * stored or sent: the MTA tries for days, and each attempt would leave another copy.
     */
    private boolean isRelayed(Action.Redirect redirect, Runnable step) {
        try {
            step.run();
            return true;
        } catch (RuntimeException failure) {
            boolean isTemporary =
                    is(failure, MailError.UNAVAILABLE) || is(failure, MailError.OUTCOME_UNKNOWN);
            if (isTemporary && !notice.isAnythingDone()) {
                throw new RedirectDeferredException(failure);
            }
            failed(Kind.REDIRECT, "Redirecting it to " + redirect.address(), failure);
            return false;
        }
    }

    private static boolean is(RuntimeException failure, MailError error) {
        return failure instanceof MailException refusal && refusal.error() == error;
    }

    private String id(Action.Redirect redirect) {
        return "redirect " + deliveryId + " " + redirect.address();
    }

    private static String id(Action.Reply reply) {
        return "reply " + reply.handle() + " " + reply.to().toLowerCase(Locale.ROOT);
    }

    private void reply(Action.Reply reply) {
        if (replies.begin(keyInProcess(reply), reply.interval(), clock.instant())) {
            actions.replyLater(Replies.of(reply, delivery), failure -> notReplied(reply, failure));
        }
    }

    private String keyInProcess(Action.Reply reply) {
        return SeenIds.key(account.addresses() + " " + id(reply));
    }

    /** Lets the sender's next message get a reply, unless this one may have been sent. */
    private void notReplied(Action.Reply reply, RuntimeException failure) {
        if (!is(failure, MailError.OUTCOME_UNKNOWN)) {
            seen.put(SeenIds.key(id(reply)), Duration.ZERO);
            replies.forget(keyInProcess(reply));
        }
        if (is(failure, MailError.CANNOT)) {
            failed(Kind.REPLY, "The automatic reply to " + reply.to(), failure);
            notifyUser();
        } else {
            actions.failed(failure);
        }
        remember();
    }

    /**
     * Refuses the message. A reason that is not ASCII would be lost in the reply to the MTA, so
     * {@code reject} sends it to the sender. RFC 5429 §2.2
     */
    private FilterResult refuse(Action.Reject reject) {
        boolean isForMta =
                reject.isProtocol()
                        || delivery.sender().isEmpty()
                        || US_ASCII.newEncoder().canEncode(reject.reason());
        return !isForMta && succeeds(() -> actions.reply(rejection(reject)))
                ? new FilterResult.Accepted()
                : new FilterResult.Refused(reject.reason());
    }

    private AutomaticReply rejection(Action.Reject reject) {
        return RejectionNotice.of(
                reject.reason(),
                delivery.sender(),
                delivery.recipient(),
                Replies.references(delivery));
    }

    private void failed(Kind kind, String what, RuntimeException failure) {
        actions.failed(failure);
        notice.failed(kind, what, failure);
    }

    private void notifyUser() {
        if (notice.kinds().isEmpty()) {
            return;
        }
        String id = "notice " + notice.kinds() + " " + account.scriptsHash();
        String key = SeenIds.key(id);
        Runnable storing =
                () ->
                        actions.storeNotice(
                                key, notice.message(delivery, ZonedDateTime.now(clock), key));
        if (!account.hasSeen(id) && succeeds(storing)) {
            seen.put(key, FailureNotice.INTERVAL);
        }
    }

    private void remember() {
        if (!seen.isEmpty()) {
            var _ = succeeds(() -> actions.remember(Map.copyOf(seen)));
            seen.clear();
        }
    }

    private boolean succeeds(Runnable step) {
        try {
            step.run();
            return true;
        } catch (RuntimeException failure) {
            actions.failed(failure);
            return false;
        }
    }
}
