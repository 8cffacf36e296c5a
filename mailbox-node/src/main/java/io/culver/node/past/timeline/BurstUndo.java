package io.culver.node.past.timeline;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.history.RecoveryPlan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Plans to take bursts back. What others have done to a message since stays, unless the user has
 * chosen that message. No mailbox gets a content that it has.
 */
final class BurstUndo {
    private final Present present;
    private final AccountState now;
    private final RecoveryPlan plan;
    private final Optional<EmailSet> chosen;

    /**
     * @param chosen absent for all messages
     */
    BurstUndo(Present present, Optional<EmailSet> chosen) {
        this.present = present;
        this.chosen = chosen;
        now = present.state();
        plan = new RecoveryPlan(now);
    }

    RecoveryPlan plan(List<Burst> bursts) {
        bursts.reversed().stream()
                .filter(it -> it.kind() == Burst.Kind.MAILBOX_RENAMED)
                .forEach(this::renameBack);
        for (Burst it : bursts) {
            EmailSet emails = chosen.map(it.emails::intersect).orElse(it.emails);
            switch (it.kind()) {
                case DELETED, MAILBOX_DELETED -> restore(it, lacking(it, emails));
                case MOVED -> moveBack(it, lacking(it, emails));
                case MARKED -> {
                    setFlags(it, emails, message -> RecoveryPlan.undeleted(message.flags()));
                    restore(it, emails.minus(EmailSet.of(now)));
                }
                case FLAGGED -> flagBack(it, emails);
                case RESTORED ->
                        present.home(it)
                                .ifPresent(home ->
                                        forEach(
                                                home,
                                                emails,
                                                message -> plan.remove(home.id(), message.uid())));
                case MAILBOX_RENAMED -> {}
            }
        }
        return plan;
    }

    private EmailSet lacking(Burst burst, EmailSet emails) {
        return present.home(burst).map(it -> emails.minus(present.contents(it))).orElse(emails);
    }

    /** The plan creates the mailbox if it is gone. */
    private MailboxName home(MailboxState past) {
        MailboxName name = plan.nameOf(past.id()).orElse(past.name());
        plan.recreate(past, name);
        return name;
    }

    private void restore(Burst burst, EmailSet emails) {
        if (!emails.isEmpty() || (burst.isOfMailbox() && chosen.isEmpty())) {
            plan.restore(home(burst.mailbox()), () -> present.messages(burst, emails));
        }
    }

    private void moveBack(Burst burst, EmailSet lacking) {
        burst.whereabouts.forEach((place, there) -> {
            EmailSet emails = lacking.intersect(there);
            Optional<MailboxState> mailbox = now.mailbox(place);
            boolean isWanted = chosen.isPresent() || burst.key.target().equals(Optional.of(place));
            if (!isWanted || !mailbox.map(present::mayUse).orElse(present.isOwner())) {
                plan.keep(emails.size());
                return;
            }
            mailbox.ifPresent(it ->
                    forEach(
                            it,
                            emails,
                            message ->
                                    plan.put(
                                            place,
                                            message,
                                            RecoveryPlan.undeleted(message.flags()),
                                            home(burst.mailbox()))));
            EmailSet gone = mailbox.map(it -> emails.minus(present.contents(it))).orElse(emails);
            // Emptying Trash chooses no messages, so who moved them there has deleted them.
            if (burst.isToDiscarded() || chosen.isPresent()) {
                restore(burst, gone);
            } else {
                plan.keep(gone.size());
            }
        });
    }

    private void flagBack(Burst burst, EmailSet emails) {
        FlagChange change = burst.flags().orElseThrow();
        Map<EmailId, Flags> former =
                present.messages(burst, emails)
                        .collect(Collectors.toMap(NewMessage::email, NewMessage::flags));
        setFlags(
                burst,
                emails,
                message -> {
                    Flags before = Objects.requireNonNull(former.get(message.email()));
                    Flags after = change.applyTo(before);
                    return message.flags().minus(after.minus(before)).plus(before.minus(after));
                });
    }

    private void setFlags(Burst burst, EmailSet emails, Function<MessageRow, Flags> flags) {
        now.mailbox(burst.mailbox().id())
                .ifPresent(it ->
                        it.messages().all().stream()
                                .flatMap(SelectedRows::stream)
                                .filter(message -> emails.contains(message.email()))
                                .forEach(message ->
                                        plan.put(
                                                it.id(), message, flags.apply(message), home(it))));
    }

    /** A mailbox returns as a whole. If it went with the emptied trash, it is created again. */
    private void renameBack(Burst burst) {
        MailboxState root = burst.mailbox();
        if (plan.nameOf(root.id()).filter(it -> !it.equals(root.name())).isPresent()
                && !plan.rename(root.id(), root.name())) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "Another mailbox has the name %s now: rename that one first"
                            .formatted(root.name()));
        }
        List<MailboxState> deleted =
                burst.tree.stream().filter(it -> now.mailbox(it.id()).isEmpty()).toList();
        if (burst.isToDiscarded() && present.isOwner()) {
            deleted.forEach(it -> {
                EmailSet atHome =
                        plan.named(it.name()).map(present::contents).orElseGet(EmailSet::new);
                plan.restore(
                        home(it),
                        () ->
                                NewMessage.stream(it.messages().all())
                                        .filter(message -> !atHome.contains(message.email())));
            });
        } else {
            plan.keep(deleted.size());
        }
    }

    /** Visits the newest message with each of these contents. */
    private static void forEach(
            MailboxState mailbox, EmailSet emails, Consumer<MessageRow> action) {
        EmailSet taken = new EmailSet();
        mailbox.messages().all().reversed().stream()
                .flatMap(SelectedRows::newestFirst)
                .filter(it -> emails.contains(it.email()) && taken.add(it.email()))
                .forEach(action);
    }
}
