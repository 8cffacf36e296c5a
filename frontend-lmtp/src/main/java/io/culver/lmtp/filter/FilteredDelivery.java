package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.lmtp.filter.FailureNotice.Kind;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.SeenIds;
import io.culver.model.time.Clocks;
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

/**
 * Carries out what the scripts have decided about one message. If a script or one of its actions
 * fails, the message is in INBOX. The user gets a notice, unless that is a script for all users.
 * RFC 5228 §2.10.6
 *
 * <p>The order lets the MTA deliver the message again without harm: the relay is asked whether it
 * accepts the redirects, the message is stored, and only then it is sent. Once a copy is stored,
 * the message is accepted whatever fails: a deferral would double that copy, and a bounce would
 * lie.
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

    /** The MTA tries for days, and an earlier copy ends with the retention. */
    private static final Duration BETWEEN_KEPT_COPIES = Duration.ofDays(1);

    private final RecipientAccount account;
    private final Delivery delivery;
    private final Outcome outcome;
    private final String deliveryId;
    private final RecipientActions actions;
    private final OutgoingMail outgoing;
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
            Outcome outcome,
            String deliveryId,
            RecipientActions actions,
            OutgoingMail outgoing,
            RecentReplies replies,
            Clock clock) {
        this.account = account;
        this.delivery = delivery;
        this.outcome = outcome;
        this.deliveryId = deliveryId;
        this.actions = actions;
        this.outgoing = outgoing;
        this.replies = replies;
        this.clock = clock;
    }

    /** Delivers the message. Fails as {@link SieveFilter#deliver}. */
    FilterResult deliver() {
        outcome.failure().ifPresent(this::scriptFailed);
        List<Notification> notifications = notifications();
        Optional<Action.Reply> reply =
                all(Action.Reply.class).stream().filter(it -> !account.hasSeen(id(it))).findFirst();
        FilterResult result;
        try {
            storeAndRedirect();
            List<Action.Reject> rejects = all(Action.Reject.class);
            result = rejects.isEmpty() ? new FilterResult.Accepted() : refuse(rejects.getFirst());
            notifyUser();
            outcome.seen().forEach(it -> seen.put(SeenIds.key(it.id()), it.lifetime()));

            if (!deliveryId.isEmpty()) {
                notifications.forEach(it -> seen.put(SeenIds.key(id(it)), REPETITION));
            }
        } finally {
            remember();
        }
        reply.ifPresent(this::reply);
        notifications.forEach(this::send);
        return result;
    }

    private <T extends Action> List<T> all(Class<T> kind) {
        return outcome.actions().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private void scriptFailed(Outcome.Failure failure) {
        if (failure.globalScript().isPresent()) {
            actions.globalFailed(failure.globalScript().get(), failure.cause());
        } else {
            actions.failed(failure.cause());
            notice.failed(Kind.SCRIPT, "The script", failure.cause());
        }
    }

    private void storeAndRedirect() {
        List<Action.Redirect> redirects =
                all(Action.Redirect.class).stream().filter(it -> !account.hasSeen(id(it))).toList();
        List<Action.Redirect> accepted = new ArrayList<>();
        // The relay still has the envelope that it got last, so that one is sent first.
        for (Action.Redirect redirect : redirects.reversed()) {
            if (isRelayed(redirect, () -> outgoing.offer(redirect))) {
                accepted.addFirst(redirect);
            }
        }
        all(Action.Store.class).forEach(this::store);
        if (accepted.size() < redirects.size()) {
            keepUnchanged();
        }
        if (accepted.isEmpty() || actions.hasStored() || !all(Action.Reject.class).isEmpty()) {
            accepted.forEach(this::redirect);
        } else {
            redirectWithoutCopy(accepted);
        }
    }

    /** Keeps the message as deleted mail first, but not at each attempt that the relay defers. */
    private void redirectWithoutCopy(List<Action.Redirect> redirects) {
        String id = "kept " + deliveryId;
        boolean isKeptNow = !account.hasSeen(id) && actions.keepForwarded();
        try {
            redirects.forEach(this::redirect);
        } catch (RedirectDeferredException deferred) {
            if (isKeptNow && !deliveryId.isEmpty()) {
                seen.put(SeenIds.key(id), BETWEEN_KEPT_COPIES);
            }
            throw deferred;
        }
    }

    private void store(Action.Store store) {
        try {
            if (store.isCreated() && !account.hasMailbox(store.mailbox())) {
                actions.create(store.mailbox(), store.use());
            }
            actions.store(store.mailbox(), store.flags(), store.header());
            notice.done("It was stored in " + store.mailbox() + ".");
        } catch (RuntimeException failure) {
            boolean isOfMailbox =
                    failure instanceof MailException it && !OF_ACCOUNT.contains(it.error());
            if (!isOfMailbox && !actions.hasStored()) {
                throw failure;
            }
            failed(store, Kind.STORE, "Storing it in " + store.mailbox(), failure);
            if (isOfMailbox) {
                keepUnchanged();
            }
        }
    }

    private void keepUnchanged() {
        Runnable storing = () -> actions.store(MailboxName.INBOX, Flags.NONE, Optional.empty());
        if (actions.hasStored()) {
            if (!succeeds(storing)) {
                return;
            }
        } else if (notice.isAnythingDone()) {
            actions.storeBeyondQuota(); // it was redirected, which each attempt would repeat
        } else {
            storing.run();
        }
        notice.done("It was stored in INBOX.");
    }

    private void redirect(Action.Redirect redirect) {
        if (!isRelayed(redirect, () -> outgoing.redirect(redirect))) {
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
            failed(redirect, Kind.REDIRECT, "Redirecting it to " + redirect.address(), failure);
            return false;
        }
    }

    private static boolean is(RuntimeException failure, MailError error) {
        return failure instanceof MailException refusal && refusal.error() == error;
    }

    private String id(Action.Redirect redirect) {
        return "redirect " + deliveryId + " " + redirect.address();
    }

    static String id(Action.Reply reply) {
        return "reply " + reply.handle() + " " + reply.to().toLowerCase(Locale.ROOT);
    }

    private void reply(Action.Reply reply) {
        if (replies.begin(keyInProcess(reply), reply.interval(), Clocks.monotonic(clock).instant())
                && isFirst(reply)) {
            outgoing.replyLater(reply, delivery, failure -> notReplied(reply, failure));
        }
    }

    /** The commit that remembers the sender decides among all front ends. */
    private boolean isFirst(Action.Reply reply) {
        try {
            if (actions.rememberIfNew(SeenIds.key(id(reply)), reply.interval())) {
                return true;
            }
            replies.forget(keyInProcess(reply)); // the other front end's reply may still fail
            return false;
        } catch (RuntimeException failure) {
            actions.failed(failure);
            return !is(failure, MailError.OUTCOME_UNKNOWN);
        }
    }

    private String keyInProcess(Action.Reply reply) {
        return SeenIds.key(account.addresses() + " " + id(reply));
    }

    /** Lets the sender's next message get a reply, unless this one may have been sent. */
    private synchronized void notReplied(Action.Reply reply, RuntimeException failure) {
        if (!is(failure, MailError.OUTCOME_UNKNOWN)) {
            seen.put(SeenIds.key(id(reply)), Duration.ZERO);
            replies.forget(keyInProcess(reply));
        }
        if (is(failure, MailError.CANNOT)) {
            failed(reply, Kind.REPLY, "The automatic reply to " + reply.to(), failure);
            notifyUser();
        } else {
            actions.failed(failure);
        }
        remember();
    }

    /** A notification for one of its recipients. */
    private record Notification(Action.Notify action, String recipient) {}

    /** Those that an earlier attempt of the MTA has not caused already. RFC 5436 §2.7 */
    private List<Notification> notifications() {
        return all(Action.Notify.class).stream()
                .flatMap(action ->
                        action.recipients().stream().map(to -> new Notification(action, to)))
                .filter(it -> !account.hasSeen(id(it)))
                .toList();
    }

    private String id(Notification notification) {
        return "notify " + deliveryId + " " + notification.recipient();
    }

    private void send(Notification notification) {
        Action.Notify action = notification.action();
        String to = notification.recipient();
        String id = actions.id() + "." + outcome.actions().indexOf(action);
        ZonedDateTime now = ZonedDateTime.now(clock);
        outgoing.notifyLater(
                action,
                to,
                (from, owner) -> NotificationMessage.of(action, from, owner, to, delivery, now, id),
                failure -> notNotified(notification, failure));
    }

    /** As {@link #notReplied}, this runs after the delivery, on a thread of the outbox. */
    private synchronized void notNotified(Notification notification, RuntimeException failure) {
        if (is(failure, MailError.CANNOT)) {
            failed(
                    notification.action(),
                    Kind.NOTIFY,
                    "The notification to " + notification.recipient(),
                    failure);
            notifyUser();
            remember();
        }
    }

    /**
     * Refuses the message. A reason that is not ASCII would be lost in the reply to the MTA, so
     * {@code reject} sends it to the sender. RFC 5429 §2.2
     */
    private FilterResult refuse(Action.Reject reject) {
        if (actions.hasStored()) {
            var conflict = new MailException(MailError.CANNOT, "A copy was stored before");
            failed(reject, Kind.SCRIPT, "Rejecting it", conflict);
            return new FilterResult.Accepted();
        }
        return isMailed(reject, delivery) && succeeds(() -> outgoing.reject(reject, delivery))
                ? new FilterResult.Accepted()
                : new FilterResult.Refused(reject.reason());
    }

    /** Whether Culver sends the reason itself, and does not leave that to the MTA. */
    static boolean isMailed(Action.Reject reject, Delivery delivery) {
        return !reject.isProtocol()
                && !delivery.sender().isEmpty()
                && !US_ASCII.newEncoder().canEncode(reject.reason());
    }

    private void failed(Action action, Kind kind, String what, RuntimeException failure) {
        if (outcome.global().contains(action)) {
            actions.globalFailed(what, failure);
        } else {
            actions.failed(failure);
            notice.failed(kind, what, failure);
        }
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
