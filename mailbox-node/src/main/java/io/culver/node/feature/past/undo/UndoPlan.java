package io.culver.node.feature.past.undo;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.RecoveryPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Turns the trails of a program's changes into the plan that takes them back. */
final class UndoPlan {
    private final MessageTrails trails;
    private final AccountState now;
    private final RecoveryPlan plan;

    /** The contents that mailboxes keep, as far as they were needed. */
    private final Map<MailboxName, EmailSet> staying = new HashMap<>();

    /** The contents that are moved to each mailbox; it gets no deleted copy of them beside. */
    private final Map<MailboxName, EmailSet> moved = new HashMap<>();

    /** The contents that the account will have without \Deleted, not counting the copies. */
    private final EmailSet surviving = new EmailSet();

    /** The same outside Trash and Junk. */
    private final EmailSet undiscarded = new EmailSet();

    private final List<Copy> copies = new ArrayList<>();

    /** A message that the program made. */
    private record Copy(MailboxId mailbox, Uid uid, EmailId email) {}

    private UndoPlan(MessageTrails trails, AccountState now) {
        this.trails = trails;
        this.now = now;
        this.plan = new RecoveryPlan(now);
    }

    /** The plan for the state after the last entry that the trails have seen. */
    static RecoveryPlan of(MessageTrails trails, AccountState now) {
        var undo = new UndoPlan(trails, now);
        trails.mailboxes().plan(undo.plan);
        now.mailboxes().forEach(undo::putBack);
        undo.restore();
        undo.removeCopies();
        undo.plan.keep(trails.kept());
        return undo.plan;
    }

    private static Stream<MessageRow> rows(MailboxState mailbox) {
        return mailbox.messages().all().stream().flatMap(SelectedRows::stream);
    }

    private void putBack(MailboxState mailbox) {
        Map<Uid, Trail> here = trails.existingIn(mailbox.id());
        mailbox.messages().select(UidSet.copyOf(here.keySet())).stream()
                .flatMap(SelectedRows::stream)
                .forEach(it ->
                        putBack(mailbox.id(), it, Objects.requireNonNull(here.get(it.uid()))));
    }

    private void putBack(MailboxId mailbox, MessageRow message, Trail trail) {
        if (trail.home == null) {
            copies.add(new Copy(mailbox, message.uid(), message.email()));
            return;
        }
        MailboxName present = plan.nameOf(mailbox).orElseThrow();
        MailboxName home = trails.mailboxes().home(trail.home, plan);
        if (!home.equals(present) && keeps(home, message.email())) {
            plan.keep(1);
            survives(present, message.email(), message.flags());
        } else {
            plan.put(mailbox, message, trail.flags, home);
            if (!home.equals(present)) {
                trails.addReaders(trail.home, home, plan.readers());
            }
            moved.computeIfAbsent(home, _ -> new EmailSet()).add(message.email());
            survives(home, message.email(), trail.flags);
        }
    }

    /** Whether a mailbox has this content in a message that the program has not put there. */
    private boolean keeps(MailboxName name, EmailId email) {
        return staying.computeIfAbsent(
                        name, _ -> plan.named(name).map(this::staying).orElseGet(EmailSet::new))
                .contains(email);
    }

    private EmailSet staying(MailboxState mailbox) {
        Map<Uid, Trail> here = trails.existingIn(mailbox.id());
        EmailSet emails = new EmailSet();
        rows(mailbox)
                .forEach(it -> {
                    Trail trail = here.get(it.uid());
                    if (trail == null || mailbox.id().equals(trail.home)) {
                        emails.add(it.email());
                    }
                });
        return emails;
    }

    private void survives(MailboxName mailbox, EmailId email, Flags flags) {
        if (!flags.contains(Flag.DELETED)) {
            surviving.add(email);
            if (DiscardedMail.kindOf(now, mailbox).isEmpty()) {
                undiscarded.add(email);
            }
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
                    if (!keeps(home, email)
                            && !moved.computeIfAbsent(home, _ -> new EmailSet()).contains(email)) {
                        trails.addReaders(it.home(), home, plan.readers());
                        restored.computeIfAbsent(home, _ -> new ArrayList<>()).add(it.message());
                        survives(home, email, Flags.NONE);
                    }
                });
        restored.forEach((home, messages) -> plan.restore(home, messages::stream));
    }

    /** Plans only what {@link Request.RemoveCopies} will do, so that a preview is right. */
    private void removeCopies() {
        if (copies.isEmpty()) {
            return;
        }
        EmailSet copied = new EmailSet();
        copies.forEach(it -> copied.add(it.email()));
        for (MailboxState mailbox : now.mailboxes()) {
            MailboxName name = plan.nameOf(mailbox.id()).orElseThrow();
            Map<Uid, Trail> here = trails.existingIn(mailbox.id());
            rows(mailbox)
                    .filter(it -> copied.contains(it.email()) && !here.containsKey(it.uid()))
                    .forEach(it -> survives(name, it.email(), it.flags()));
        }
        for (Copy it : copies) {
            boolean isDiscarded =
                    DiscardedMail.kindOf(now, plan.nameOf(it.mailbox()).orElseThrow()).isPresent();
            if ((isDiscarded ? surviving : undiscarded).contains(it.email())) {
                plan.removeCopy(it.mailbox(), it.uid());
            }
        }
    }
}
