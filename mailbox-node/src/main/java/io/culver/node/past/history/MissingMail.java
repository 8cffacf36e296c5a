package io.culver.node.past.history;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailboxName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds mail that vanished within the retention, and brings it back to where it was. Each call
 * reads the whole retained past, so that all calls find the same losses.
 */
public final class MissingMail {
    private final AccountOwners owners;
    private final Groups groups;
    private final RestoreMail restore;

    public MissingMail(AccountOwners owners, Groups groups, RestoreMail restore) {
        this.owners = owners;
        this.groups = groups;
        this.restore = restore;
    }

    /**
     * Selects lost messages; an empty field selects all.
     *
     * @param losses by their ids
     * @param mailbox by the name that it had
     */
    public record Choice(
            Set<String> losses,
            Optional<MailboxName> mailbox,
            Optional<Instant> since,
            Set<EmailId> emails) {
        boolean includes(Loss loss, Instant time) {
            return (losses.isEmpty() || losses.contains(loss.id()))
                    && mailbox.filter(it -> !it.equals(loss.mailbox().name())).isEmpty()
                    && since.filter(time::isBefore).isEmpty();
        }

        /** The chosen messages of a loss that are not back. */
        EmailSet emailsOf(Loss loss) {
            EmailSet lost = EmailSet.of(loss.rows()).intersect(loss.emails());
            EmailSet named = new EmailSet();
            emails.forEach(named::add);
            return emails.isEmpty() ? lost : lost.intersect(named);
        }
    }

    private record Found(List<Loss> losses, AccountState now) {}

    private Found find(AccountId account, Choice choice, boolean needsRows) {
        AccountOwner owner = owners.owner(account);
        choice.since().ifPresent(it -> owner.replay(Optional.of(it), (_, _, _) -> false));
        var authors = new Authors(owner.current(), groups);
        var losses =
                new Losses(
                        owner.kept().since(),
                        authors,
                        needsRows ? choice::includes : Losses.RowChoice.NONE);
        AccountState now = owner.replay(Optional.empty(), losses);
        return new Found(
                losses.remaining(now).stream()
                        .filter(it -> choice.includes(it, it.last()))
                        .toList(),
                now);
    }

    /** The losses, largest first. Fails with {@code CANNOT} if the past is not kept that long. */
    public List<Loss> list(
            AccountId account, Optional<MailboxName> mailbox, Optional<Instant> since) {
        return find(account, new Choice(Set.of(), mailbox, since, Set.of()), false).losses();
    }

    /** The messages of a loss that are not back; none if there is no such loss. */
    public Stream<NewMessage> messages(AccountId account, String loss) {
        var choice = new Choice(Set.of(loss), Optional.empty(), Optional.empty(), Set.of());
        return find(account, choice, true).losses().stream()
                .flatMap(
                        it -> NewMessage.stream(it.rows()).filter(ReturnPlanner.once(it.emails())));
    }

    /** Brings the chosen messages and their mailboxes back. Fails as {@link RestoreMail}. */
    public Recovered bringBack(AccountId account, Choice choice, RecoveryRun run) {
        Found found = find(account, choice, true);
        boolean isWhole = choice.emails().isEmpty();
        return bringBack(account, found, choice::emailsOf, isWhole, run);
    }

    /** As {@link #bringBack}, but only messages that no mailbox has, not even the trash. */
    public Recovered undelete(
            AccountId account, RestoreMail.DeletedMessageFilter filter, RecoveryRun run) {
        Set<EmailId> emails = filter.email().map(Set::of).orElse(Set.of());
        var choice = new Choice(Set.of(), filter.mailbox(), filter.since(), emails);
        Found found = find(account, choice, true);
        EmailSet lost = new EmailSet();
        found.losses().forEach(it -> lost.addAll(choice.emailsOf(it)));
        EmailSet wanted =
                restore.named(account, filter.messageId(), lost.minus(EmailSet.of(found.now())));
        return bringBack(account, found, it -> choice.emailsOf(it).intersect(wanted), false, run);
    }

    /**
     * Makes and carries out the plan.
     *
     * @param isWhole whether deleted mailboxes come back as a whole, or only for their messages
     */
    private Recovered bringBack(
            AccountId account,
            Found found,
            Function<Loss, EmailSet> chosen,
            boolean isWhole,
            RecoveryRun run) {
        List<Loss> losses =
                found.losses().stream().sorted(Comparator.comparing(Loss::first)).toList();
        var planner =
                new ReturnPlanner(
                        found.now(),
                        losses.stream()
                                .filter(it -> isWhole && it.isMailboxGone())
                                .map(Loss::mailbox)
                                .toList());
        for (Loss it : losses) {
            EmailSet emails = chosen.apply(it);
            if (!emails.isEmpty() || (isWhole && it.isMailboxGone())) {
                planner.bringBack(it.mailbox(), it.wasInTrash(), it.rows(), emails);
            }
        }
        Instant since = losses.isEmpty() ? Instant.MAX : losses.getFirst().first();
        return restore.carryOut(account, planner.plan(), since, run);
    }
}
