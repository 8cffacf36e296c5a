package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.history.RestoreMail;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The rows of a timeline that have lost mail, for the commands that list and return several at
 * once.
 */
public record MissingMail(Timelines timelines) {
    private static final Comparator<Loss> LARGEST_FIRST =
            Comparator.comparingLong(Loss::messages).thenComparing(Loss::last).reversed();

    /**
     * Selects lost messages; an empty field selects all.
     *
     * @param mailbox by the name that it had
     */
    public record Choice(
            Set<RowName> losses,
            Optional<MailboxName> mailbox,
            Optional<Instant> since,
            Set<EmailId> emails) {
        private boolean includes(MailboxState other) {
            return mailbox.map(other.name()::equals).orElse(true);
        }

        private boolean includes(Burst burst) {
            return includes(burst.mailbox()) && since.filter(burst.last::isBefore).isEmpty();
        }

        private Bursts.Wanted wanted() {
            Selection all =
                    (_, step) -> step.loses() && step.key().isPlain() && includes(step.mailbox());
            return new Bursts.Wanted(
                    losses.isEmpty() ? List.of(all) : losses.stream().map(Selection::of).toList(),
                    since.orElse(Instant.MIN));
        }

        /** The chosen messages of a burst that are not back. */
        private EmailSet of(Burst burst, Present present) {
            return among(losses.isEmpty() ? present.missing(burst) : named(burst, present), burst);
        }

        /** The same, and what was forwarded without a copy. */
        private EmailSet deleted(Burst burst, Present present) {
            return burst.isOfForwards() ? among(present.lacking(burst), burst) : of(burst, present);
        }

        private EmailSet among(EmailSet lost, Burst burst) {
            EmailSet held = lost.intersect(EmailSet.of(burst.rows));
            return emails.isEmpty() ? held : held.intersect(EmailSet.with(List.copyOf(emails)));
        }

        /** An id brings back what the undo of its row would, also if that is no loss. */
        private EmailSet named(Burst burst, Present present) {
            EmailSet waiting = burst.step.loses() ? present.lacking(burst) : burst.pending();
            // The id of a loss stands for what was listed, unless all of that has expired since.
            boolean isAsListed =
                    losses.stream().allMatch(LossId.class::isInstance)
                            && !burst.emails.minus(burst.excused).isEmpty();
            return isAsListed ? waiting.minus(burst.excused) : waiting;
        }
    }

    private Found find(
            Reading reading, Reading.Source source, Choice choice, Supplier<Bursts.Wanted> wanted) {
        AccountOwner owner = timelines.owners().owner(source.account());
        // Fails if the past does not reach back that far.
        choice.since.ifPresent(it -> owner.replay(Optional.of(it), (_, _, _) -> false));
        return reading.read(source, wanted).only(choice::includes);
    }

    /** The losses, largest first. Fails with {@code CANNOT} if the past is not kept that long. */
    public List<Loss> list(
            AccountId account, Optional<MailboxName> mailbox, Optional<Instant> since) {
        Reading reading = timelines.of(account);
        Found found =
                find(
                        reading,
                        reading.own(),
                        new Choice(Set.of(), mailbox, since, Set.of()),
                        () -> Bursts.Wanted.LIST);
        Present present = found.present();
        EmailSet trash = new EmailSet();
        EmailSet kept = new EmailSet();
        for (MailboxState it : present.state().mailboxes()) {
            (DiscardedMail.isInTrash(present.state(), it.name()) ? trash : kept)
                    .addAll(present.contents(it));
        }
        List<Loss> losses = new ArrayList<>();
        for (Row row : found.rows()) {
            EmailSet missing = present.missing(row);
            if (!missing.isEmpty() || row.bursts().stream().anyMatch(present::missesMailbox)) {
                losses.add(
                        loss(row, missing, missing.minus(kept), missing.intersect(trash).size()));
            }
        }
        losses.sort(LARGEST_FIRST);
        return losses;
    }

    private static Loss loss(Row row, EmailSet missing, EmailSet gone, long inTrash) {
        Burst main = row.main();
        Loss.Kind ofMessages = main.step.trashes() ? Loss.Kind.TRASHED : Loss.Kind.EXPUNGED;
        return new Loss(
                LossId.of(row).value(),
                row.range(),
                main.isOfMailbox() ? Loss.Kind.MAILBOX_DELETED : ofMessages,
                row.mailbox(),
                row.author(),
                row.first(),
                row.last(),
                missing,
                gone,
                inTrash,
                main.step.from().isPresent());
    }

    /** The chosen bursts with their messages; none for ids that name nothing. */
    public Found chosen(Reading reading, Reading.Source source, Choice choice) {
        return find(reading, source, choice, choice::wanted);
    }

    /** The messages of a loss that are not back; none if there is no such loss. */
    public Stream<NewMessage> messages(Reading reading, Reading.Source source, RowName loss) {
        var choice = new Choice(Set.of(loss), Optional.empty(), Optional.empty(), Set.of());
        Found found = chosen(reading, source, choice);
        return found.messages(EmailSet.union(found.bursts(), it -> choice.of(it, found.present())));
    }

    /**
     * Brings the {@link #chosen} messages and their mailboxes back. Fails as {@link
     * Timelines#undo}; with {@code INVALID} if that would remove mail.
     */
    public Recovered bringBack(Found found, Choice choice, RecoveryRun run) {
        if (choice.losses.stream().anyMatch(RowName::mayRemove)
                || found.rows().stream().anyMatch(found.present()::undoRemoves)) {
            throw new MailException(
                    MailError.INVALID,
                    "That row has brought mail back. To remove the mail again, use timeline undo");
        }
        Present present = found.present();
        Found due =
                found.only(it ->
                        !choice.losses.isEmpty()
                                || present.missesMailbox(it)
                                || !present.missing(it).isEmpty());
        return timelines.undo(due, it -> choice.of(it, present), choice.emails.isEmpty(), run);
    }

    /** As {@link #bringBack}, but only messages that no mailbox has, not even the trash. */
    public Recovered undelete(
            AccountId account, RestoreMail.DeletedMessageFilter filter, RecoveryRun run) {
        Set<EmailId> emails = filter.email().map(Set::of).orElse(Set.of());
        var choice = new Choice(Set.of(), filter.mailbox(), filter.since(), emails);
        Reading reading = timelines.of(account);
        Found found = chosen(reading, reading.own(), choice);
        Present present = found.present();
        EmailSet lost = EmailSet.union(found.bursts(), it -> choice.deleted(it, present));
        EmailSet named =
                timelines
                        .restore()
                        .named(
                                account,
                                filter.messageId(),
                                lost.minus(EmailSet.of(present.state())));
        Function<Burst, EmailSet> wanted = it -> choice.deleted(it, present).intersect(named);
        return timelines.undo(found.only(it -> !wanted.apply(it).isEmpty()), wanted, false, run);
    }
}
