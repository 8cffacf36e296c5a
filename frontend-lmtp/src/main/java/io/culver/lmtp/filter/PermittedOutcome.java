package io.culver.lmtp.filter;

import io.culver.lmtp.store.MailStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.FilterMail;
import io.culver.proto.log.LogFacts;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes from an outcome what the user's script may not send now. The account's node decides that,
 * and is called only if the script would send something. Scripts for all users need no permit.
 */
record PermittedOutcome(
        AccountId id, RecipientAccount account, Delivery delivery, MailStore store) {
    private static final Logger log = LoggerFactory.getLogger(PermittedOutcome.class);

    /** Fails if the node cannot decide now about a redirect or a rejection. */
    Outcome of(Outcome outcome) {
        List<Action> own =
                outcome.actions().stream().filter(it -> !outcome.global().contains(it)).toList();
        List<FilterMail> wanted = own.stream().flatMap(this::mailsOf).distinct().toList();
        if (wanted.isEmpty()) {
            return outcome;
        }
        List<FilterMail.Permit> permits;
        try {
            permits = store.permit(id, wanted);
        } catch (MailException failure) {
            return undecided(outcome, own, wanted, failure);
        }
        Set<FilterMail> withheld = new HashSet<>();
        for (int i = 0; i < wanted.size(); i++) {
            if (permits.get(i) != FilterMail.Permit.GRANTED) {
                withheld.add(wanted.get(i));
                logWithheld(wanted.get(i), permits.get(i));
            }
        }
        if (withheld.isEmpty()) {
            return outcome;
        }
        return without(
                outcome,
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
    private Outcome undecided(
            Outcome outcome, List<Action> own, List<FilterMail> wanted, MailException failure) {
        if (failure.isTemporary() && own.stream().anyMatch(PermittedOutcome::takesMessage)) {
            throw failure;
        }
        return without(outcome, Set.copyOf(wanted), Optional.of(failure));
    }

    private static boolean takesMessage(Action action) {
        return action instanceof Action.Redirect || action instanceof Action.Reject;
    }

    private Stream<FilterMail> mailsOf(Action action) {
        return switch (action) {
            case Action.Store _ -> Stream.empty();
            case Action.Redirect it -> Stream.of(forward(it.address()));
            case Action.Notify it -> it.recipients().stream().map(PermittedOutcome::forward);
            case Action.Reply it when account.hasSeen(FilteredDelivery.id(it)) -> Stream.empty();
            case Action.Reply it -> Stream.of(new FilterMail(FilterMail.Kind.REPLY, it.to()));
            case Action.Reject it ->
                    Stream.of(
                            new FilterMail(
                                    FilterMail.Kind.REJECTION,
                                    FilteredDelivery.isMailed(it, delivery)
                                            ? delivery.sender()
                                            : ""));
        };
    }

    private static FilterMail forward(String address) {
        return new FilterMail(FilterMail.Kind.FORWARD, address);
    }

    /**
     * The message is kept if nothing else stores it. After a failure, a redirected message is kept
     * in any case, as when the relay refuses it.
     *
     * @param failure of which the user gets a notice
     */
    private Outcome without(
            Outcome outcome, Set<FilterMail> withheld, Optional<MailException> failure) {
        List<Action> actions = new ArrayList<>();
        boolean hasLostRedirect = false;
        for (Action action : outcome.actions()) {
            if (outcome.global().contains(action)
                    || mailsOf(action).noneMatch(withheld::contains)) {
                actions.add(action);
            } else if (action instanceof Action.Notify it) {
                actions.add(
                        it.withRecipients(
                                it.recipients().stream()
                                        .filter(to -> !withheld.contains(forward(to)))
                                        .toList()));
            } else {
                hasLostRedirect |= action instanceof Action.Redirect;
            }
        }
        boolean needsInbox = hasLostRedirect && failure.isPresent();
        if (actions.stream().noneMatch(it -> settles(it, needsInbox))) {
            actions.add(
                    Action.Store.unchanged(needsInbox ? MailboxName.INBOX : delivery.mailbox()));
        }
        return new Outcome(
                actions,
                outcome.global(),
                outcome.seen(),
                outcome.failure()
                        .or(() -> failure.map(it -> new Outcome.Failure(Optional.empty(), it))),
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
                    .addKeyValue(LogFacts.ACCOUNT, id)
                    .addKeyValue("to", mail.to())
                    .log(
                            "Sieve script has sent to too many addresses; the account may be taken over");
        } else {
            log.atInfo()
                    .addKeyValue(LogFacts.ACCOUNT, id)
                    .addKeyValue("to", mail.to())
                    .log("Sieve script sends nothing, as its account is paused");
        }
    }
}
