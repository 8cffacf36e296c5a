package io.culver.lmtp.filter;

import io.culver.lmtp.store.MailStore;
import io.culver.lmtp.store.Recipient;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.FilterMail.Kind;
import io.culver.proto.log.LogFacts;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes from an outcome what its scripts may not send now. The account's node decides that, and
 * is called only if they would send something.
 */
record PermittedOutcome(
        Recipient recipient,
        RecipientAccount account,
        Delivery delivery,
        MailStore store,
        Outcome outcome) {
    private static final Logger log = LoggerFactory.getLogger(PermittedOutcome.class);

    /** Fails if the node cannot decide now about a redirect or a rejection. */
    Outcome get() {
        List<FilterMail> wanted =
                outcome.actions().stream().flatMap(this::mailsOf).distinct().toList();
        if (wanted.isEmpty()) {
            return outcome;
        }
        List<FilterMail.Permit> permits;
        try {
            permits = store.permit(recipient, wanted);
        } catch (MailException failure) {
            return undecided(wanted, failure);
        }
        Set<FilterMail> withheld = new HashSet<>();
        for (int i = 0; i < wanted.size(); i++) {
            if (permits.get(i) != FilterMail.Permit.GRANTED) {
                withheld.add(wanted.get(i));
                logWithheld(wanted.get(i), permits.get(i));
            }
        }
        return without(
                withheld,
                permits.contains(FilterMail.Permit.LIMITED)
                        ? Optional.of(limited())
                        : Optional.empty());
    }

    private static MailException limited() {
        return new MailException(
                MailError.LIMIT,
                "it has sent mail to too many different addresses in the last hour, so it cannot send to another one now");
    }

    /** Replies and notifications never delay mail. */
    private Outcome undecided(List<FilterMail> wanted, MailException failure) {
        if (failure.isTemporary()
                && outcome.actions().stream().anyMatch(PermittedOutcome::takesMessage)) {
            throw failure;
        }
        return without(
                wanted.stream().filter(it -> !it.isGlobal()).collect(Collectors.toSet()),
                Optional.of(failure));
    }

    private static boolean takesMessage(Action action) {
        return action instanceof Action.Redirect || action instanceof Action.Reject;
    }

    private Stream<FilterMail> mailsOf(Action action) {
        return switch (action) {
            case Action.Store _ -> Stream.empty();
            case Action.Redirect it -> Stream.of(mail(it, Kind.FORWARD, it.address()));
            case Action.Notify it -> it.recipients().stream().map(to -> mail(it, Kind.FORWARD, to));
            case Action.Reply it when account.hasSeen(FilteredDelivery.id(it)) -> Stream.empty();
            case Action.Reply it -> Stream.of(mail(it, Kind.REPLY, it.to()));
            case Action.Reject it when FilteredDelivery.isMailed(it, delivery) ->
                    Stream.of(mail(it, Kind.REJECTION, delivery.sender()));
            case Action.Reject it when outcome.global().contains(it) -> Stream.empty();
            case Action.Reject it -> Stream.of(mail(it, Kind.REJECTION, ""));
        };
    }

    private FilterMail mail(Action action, Kind kind, String to) {
        return new FilterMail(kind, to, outcome.global().contains(action));
    }

    /**
     * The message is kept if nothing else stores it. After a failure, a redirected message is kept
     * in any case, as when the relay refuses it.
     *
     * @param failure of which the user gets a notice
     */
    private Outcome without(Set<FilterMail> withheld, Optional<MailException> failure) {
        if (withheld.isEmpty()) {
            return outcome;
        }
        List<Action> actions = new ArrayList<>();
        boolean hasLostRedirect = false;
        for (Action action : outcome.actions()) {
            if (mailsOf(action).noneMatch(withheld::contains)) {
                actions.add(action);
            } else if (action instanceof Action.Notify it) {
                Stream<FilterMail> rest = mailsOf(it).filter(mail -> !withheld.contains(mail));
                actions.add(it.withRecipients(rest.map(FilterMail::to).toList()));
            } else {
                hasLostRedirect |= action instanceof Action.Redirect;
            }
        }
        boolean needsInbox = hasLostRedirect && failure.isPresent();
        if (actions.stream().noneMatch(it -> settles(it, needsInbox))) {
            actions.add(
                    Action.Store.unchanged(needsInbox ? MailboxName.INBOX : delivery.mailbox()));
        }
        Optional<Outcome.Failure> ofUser =
                failure.map(it -> new Outcome.Failure(Optional.empty(), it));
        return new Outcome(
                actions,
                outcome.global(),
                outcome.seen(),
                outcome.failure().or(() -> ofUser),
                outcome.edits());
    }

    /** Whether the message needs no further copy after this action. */
    private static boolean settles(Action action, boolean needsInbox) {
        return action instanceof Action.Store it
                ? !needsInbox || it.mailbox().isInbox()
                : action instanceof Action.Reject;
    }

    private void logWithheld(FilterMail mail, FilterMail.Permit permit) {
        if (permit == FilterMail.Permit.LIMITED) {
            log.atWarn()
                    .addKeyValue(LogFacts.ACCOUNT, recipient.account())
                    .addKeyValue("to", mail.to())
                    .log(
                            "Sieve script has sent to too many addresses; the account may be taken over");
        } else {
            log.atInfo()
                    .addKeyValue(LogFacts.ACCOUNT, recipient.account())
                    .addKeyValue("to", mail.to())
                    .addKeyValue("reason", permit.name().toLowerCase(Locale.ROOT))
                    .log("Sieve script may not send; the message is kept");
        }
    }
}
