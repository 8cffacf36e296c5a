package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Plans that lost messages return to their mailbox: out of the trash if it has them, else as new
 * messages. No mailbox gets a content that it has.
 */
final class ReturnPlanner {
    private final AccountState now;
    private final RecoveryPlan plan;

    /** The contents that each mailbox will have, as far as they were needed. */
    private final Map<MailboxName, EmailSet> contents = new HashMap<>();

    private final Map<MailboxName, EmailSet> fromTrash = new TreeMap<>();
    private final List<MailboxState> trash;

    /** What the trash has, and no mailbox has claimed yet. */
    private final EmailSet unclaimed = new EmailSet();

    /**
     * Begins a plan.
     *
     * @param wanted past mailboxes outside the trash that leave it as a whole, if they are there
     */
    ReturnPlanner(AccountState now, List<MailboxState> wanted) {
        this.now = now;
        plan = new RecoveryPlan(now);
        wanted.stream()
                .sorted(Comparator.comparing(MailboxState::name))
                .forEach(it -> {
                    if (isInTrash(it.id())) {
                        var _ = plan.rename(it.id(), it.name());
                    }
                });
        trash = now.mailboxes().stream().filter(it -> isInTrash(it.id())).toList();
        trash.forEach(it -> unclaimed.addAll(EmailSet.of(it.messages())));
    }

    /** Whether the mailbox exists, and stays in the trash. */
    boolean isInTrash(MailboxId mailbox) {
        return plan.nameOf(mailbox).filter(it -> DiscardedMail.isInTrash(now, it)).isPresent();
    }

    /** The name of a past mailbox after the plan: its present one, unless it was deleted. */
    MailboxName home(MailboxState past, boolean wasInTrash) {
        return plan.nameOf(past.id())
                .filter(_ -> wasInTrash || !isInTrash(past.id()))
                .orElse(past.name());
    }

    /** Those of the contents that a mailbox lacks. */
    EmailSet lacking(MailboxName mailbox, EmailSet emails) {
        return emails.minus(contents(mailbox));
    }

    private EmailSet contents(MailboxName mailbox) {
        return contents.computeIfAbsent(
                mailbox,
                _ ->
                        EmailSet.of(
                                plan.named(mailbox)
                                        .map(MailboxState::messages)
                                        .orElse(Messages.NONE)));
    }

    /** Brings back the mailbox, and those of its past messages that have one of these contents. */
    void bringBack(
            MailboxState past, boolean wasInTrash, List<SelectedRows> rows, EmailSet emails) {
        MailboxName home = home(past, wasInTrash);
        plan.recreate(past, home);

        EmailSet missing = lacking(home, emails);
        contents(home).addAll(missing);
        if (!wasInTrash) {
            EmailSet claimed = missing.intersect(unclaimed);
            unclaimed.removeAll(claimed);
            missing.removeAll(claimed);
            fromTrash.computeIfAbsent(home, _ -> new EmailSet()).addAll(claimed);
        }
        plan.restore(home, () -> NewMessage.stream(rows).filter(once(missing)));
    }

    /** Accepts the first message with each of these contents. */
    static Predicate<NewMessage> once(EmailSet emails) {
        EmailSet taken = new EmailSet();
        return it -> emails.contains(it.email()) && taken.add(it.email());
    }

    /** Ends the plan. */
    RecoveryPlan plan() {
        fromTrash.forEach((home, emails) -> {
            if (!emails.isEmpty()) {
                trash.forEach(it -> moveOut(it, emails, home));
            }
        });
        return plan;
    }

    private void moveOut(MailboxState mailbox, EmailSet emails, MailboxName home) {
        for (Segment segment : mailbox.messages().segments()) {
            for (int row = 0; row < segment.count(); row++) {
                if (emails.remove(segment.email(row))) {
                    MessageRow message = segment.row(row);
                    plan.put(mailbox.id(), message, RecoveryPlan.undeleted(message.flags()), home);
                }
            }
        }
    }

    /**
     * Plans that mailboxes get the messages again that they had at a past time, except those that
     * were moved to another mailbox outside the trash.
     */
    static RecoveryPlan of(
            Instant time, AccountState then, List<MailboxState> sources, AccountState now) {
        Predicate<MailboxState> wasInTrash = it -> DiscardedMail.isInTrash(then, it.name());
        var planner = new ReturnPlanner(now, sources.stream().filter(wasInTrash.negate()).toList());
        EmailSet filed = planner.filedSince(then);
        EmailSet present = EmailSet.of(now);
        long kept = 0;
        // The trash last: it gets nothing that another mailbox does.
        for (MailboxState it :
                sources.stream().sorted(Comparator.comparing(wasInTrash::test)).toList()) {
            boolean isTrash = wasInTrash.test(it);
            EmailSet missing =
                    planner.lacking(planner.home(it, isTrash), EmailSet.of(it.messages()));
            EmailSet wanted = missing.minus(isTrash ? present : filed);
            kept += missing.size() - wanted.size();
            present.addAll(wanted);
            planner.plan.readers().add(planner.home(it, isTrash), it.acl(), time);
            planner.bringBack(it, isTrash, it.messages().all(), wanted);
        }
        planner.plan.keep(kept);
        return planner.plan();
    }

    /** The contents that mailboxes outside the trash have now, and did not have then. */
    private EmailSet filedSince(AccountState then) {
        EmailSet filed = new EmailSet();
        for (MailboxState it : now.mailboxes()) {
            if (!isInTrash(it.id())) {
                EmailSet added = EmailSet.of(it.messages());
                then.mailbox(it.id())
                        .or(() -> then.mailbox(it.name()))
                        .ifPresent(past -> added.removeAll(EmailSet.of(past.messages())));
                filed.addAll(added);
            }
        }
        return filed;
    }
}
