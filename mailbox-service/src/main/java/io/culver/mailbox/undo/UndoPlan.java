package io.culver.mailbox.undo;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.domain.SpareCopies;
import io.culver.mailbox.history.EmailSet;
import io.culver.mailbox.history.RecoveryPlan;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Turns the trails of a program's changes into the plan that takes them back. */
final class UndoPlan {
    private final MessageTrails trails;
    private final AccountState now;
    private final RecoveryPlan plan;
    private final Map<MailboxName, EmailSet> contents = new HashMap<>();

    /** The contents that return to a mailbox outside Trash and Junk. */
    private final EmailSet returning = new EmailSet();

    private final Map<MailboxId, UidSet.Builder> copies = new HashMap<>();

    private UndoPlan(MessageTrails trails, AccountState now) {
        this.trails = trails;
        this.now = now;
        this.plan = new RecoveryPlan(now);
    }

    /** The plan for the state after the last entry that the trails have seen. */
    static RecoveryPlan of(MessageTrails trails, AccountState now) {
        var undo = new UndoPlan(trails, now);
        trails.mailboxes().plan(undo.plan);
        trails.existing().forEach(undo::putBack);
        undo.restore();
        undo.removeCopies();
        undo.plan.keep(trails.kept());
        return undo.plan;
    }

    private void putBack(MailboxId mailbox, Map<Uid, Trail> here) {
        UidSet.Builder uids = UidSet.builder();
        here.keySet().forEach(uids::add);
        now.requireMailbox(mailbox).messages().select(uids.build()).stream()
                .flatMap(SelectedRows::stream)
                .forEach(it -> putBack(mailbox, it, Objects.requireNonNull(here.get(it.uid()))));
    }

    private void putBack(MailboxId mailbox, MessageRow message, Trail trail) {
        if (trail.home == null) {
            copies.computeIfAbsent(mailbox, _ -> UidSet.builder()).add(message.uid());
            return;
        }
        MailboxName present = plan.nameOf(mailbox).orElseThrow();
        MailboxName home = trails.mailboxes().home(trail.home, plan);
        if (!home.equals(present) && has(home, message.email())) {
            plan.keep(1);
        } else {
            plan.put(mailbox, message, trail.flags, home);
            if (!trail.flags.contains(Flag.DELETED)) {
                returns(home, message.email());
            }
        }
    }

    private boolean has(MailboxName mailbox, EmailId email) {
        return contents.computeIfAbsent(
                        mailbox,
                        _ ->
                                EmailSet.of(
                                        plan.named(mailbox)
                                                .map(MailboxState::messages)
                                                .orElse(Messages.NONE)))
                .contains(email);
    }

    private void returns(MailboxName home, EmailId email) {
        if (DiscardedMail.kindOf(now, home).isEmpty()) {
            returning.add(email);
        }
    }

    private void restore() {
        EmailSet present = EmailSet.of(now);
        Map<MailboxName, List<NewMessage>> restored = new HashMap<>();
        trails.expunged()
                .forEach(it -> {
                    EmailId email = it.message().email();
                    if (it.isMovedByOthers() && present.contains(email)) {
                        plan.keep(1);
                        return;
                    }
                    MailboxName home = trails.mailboxes().home(it.home(), plan);
                    if (!has(home, email)) {
                        restored.computeIfAbsent(home, _ -> new ArrayList<>()).add(it.message());
                        returns(home, email);
                    }
                });
        restored.forEach((home, messages) -> plan.restore(home, messages::stream));
    }

    /** Plans only what {@link Request.RemoveCopies} will do, so that a preview is right. */
    private void removeCopies() {
        Map<MailboxId, UidSet> all = new HashMap<>();
        copies.forEach((mailbox, uids) -> all.put(mailbox, uids.build()));
        if (all.isEmpty()) {
            return;
        }
        var spare = new SpareCopies(now, all);
        all.forEach((id, uids) -> {
            MailboxState mailbox = now.requireMailbox(id);
            mailbox.messages().select(uids).stream()
                    .flatMap(SelectedRows::stream)
                    .filter(it ->
                            returning.contains(it.email()) || spare.isSpare(mailbox, it.email()))
                    .forEach(it -> plan.removeCopy(id, it.uid()));
        });
    }
}
