package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.RecoveryPlan;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Plans to take bursts back. What others have done to a message since stays, unless the user has
 * chosen that message. No mailbox gets a content that it has, or that has been back before.
 */
final class BurstUndo {
    private final Present present;
    private final AccountState now;
    private final RecoveryPlan plan;
    private final Function<Burst, EmailSet> wanted;
    private final boolean isWhole;

    /** What the plan adds to each mailbox. */
    private final Map<MailboxName, EmailSet> added = new HashMap<>();

    /** The messages of each mailbox for which the plan has a use already. */
    private final Map<MailboxId, Roaring64NavigableMap> taken = new HashMap<>();

    /** The contents that return with their discarded mailbox. */
    private final Map<MailboxId, EmailSet> carried = new HashMap<>();

    private final EmailSet undiscarded = new EmailSet();

    /**
     * Begins a plan.
     *
     * @param wanted the messages of each burst that are to return
     * @param isWhole false if the user has chosen these messages
     */
    BurstUndo(Present present, Function<Burst, EmailSet> wanted, boolean isWhole) {
        this.present = present;
        this.wanted = wanted;
        this.isWhole = isWhole;
        now = present.state();
        plan = new RecoveryPlan(now);
    }

    RecoveryPlan plan(List<Burst> bursts) {
        bursts.reversed().stream().filter(it -> it.step.onlyRenames()).forEach(this::renameBack);
        bursts.stream()
                .filter(it -> isWhole && it.isOfMailbox() && it.step.discards())
                .sorted(Comparator.comparing(it -> it.mailbox().name()))
                .forEach(this::undiscard);
        bursts.stream().filter(it -> !it.step.onlyRenames()).forEach(this::takeBack);
        long returns = added.values().stream().mapToLong(EmailSet::size).sum();
        if (returns == EmailSet.union(added.values(), Function.identity()).size()) {
            plan.restoreOnceInAccount();
        }
        return plan;
    }

    private void takeBack(Burst burst) {
        EmailSet emails = wanted.apply(burst);
        if (isWhole && present.lacksMailbox(burst)) {
            var _ = home(burst);
        }
        switch (burst.kind()) {
            case DELETED, MAILBOX_DELETED -> restore(burst, lacking(burst, emails));
            case MOVED, MAILBOX_RENAMED -> moveBack(burst, lacking(burst, emails));
            case MARKED -> {
                setFlags(
                        burst,
                        emails.intersect(burst.open),
                        it -> RecoveryPlan.undeleted(it.flags()));
                EmailSet undone = EmailSet.union(burst.undos, Burst.Undo::emails);
                restore(burst, emails.minus(undone).minus(EmailSet.of(now)));
            }
            case FLAGGED -> flagBack(burst, emails);
            case RESTORED ->
                    present.place(burst).ifPresent(it -> remove(it, emails.intersect(burst.open)));
        }
    }

    private EmailSet lacking(Burst burst, EmailSet emails) {
        MailboxName home = nameOfHome(burst);
        EmailSet lacking = emails.intersect(burst.open);
        lacking.removeAll(addedTo(home));
        plan.named(home).ifPresent(it -> lacking.removeAll(present.contents(it)));
        return burst.step.from().isPresent() ? lacking.minus(undiscarded) : lacking;
    }

    private EmailSet addedTo(MailboxName mailbox) {
        return added.computeIfAbsent(mailbox, _ -> new EmailSet());
    }

    private MailboxName nameOfHome(Burst burst) {
        return plan.nameOf(burst.key.mailbox())
                .filter(it -> burst.isHomeAs(now, it))
                .orElse(burst.mailbox().name());
    }

    /** The plan creates the mailbox if it is gone. */
    private MailboxName home(Burst burst) {
        MailboxName name = nameOfHome(burst);
        plan.recreate(burst.mailbox(), name);
        return name;
    }

    private void restore(Burst burst, EmailSet emails) {
        if (!emails.isEmpty()) {
            MailboxName home = home(burst);
            noteReaders(burst, home);
            addedTo(home).addAll(emails);
            plan.restore(home, () -> present.messages(burst, emails));
        }
    }

    private void noteReaders(Burst burst, MailboxName home) {
        burst.acls.forEach(it -> plan.readers().add(home, it, burst.first));
    }

    private void moveBack(Burst burst, EmailSet lacking) {
        EmailSet left = lacking.minus(burst.rescued);
        EmailSet strayed = lacking.intersect(burst.rescued);
        if (present.mayTakeBack(burst)) {
            present.place(burst).ifPresent(it -> moveHome(burst, it, left));
            if (burst.step.discards()) {
                undiscarded.addAll(lacking);
                recover(burst, left);
            }
        }
        strayed.addAll(left);
        if (!isWhole) {
            burst.whereabouts.forEach((place, there) -> fetch(burst, place, there, strayed));
        }
        plan.keep(strayed.size());
    }

    /** Emptying Trash chooses no messages, so who moved them there has deleted them. */
    private void recover(Burst burst, EmailSet left) {
        present.bins().stream().filter(present::mayUse).forEach(it -> moveHome(burst, it, left));
        List<MailboxState> closed =
                present.bins().stream().filter(it -> !present.mayUse(it)).toList();
        EmailSet gone = left.minus(present.within(closed, left));
        restore(burst, gone);
        left.removeAll(gone);
    }

    /** Gets chosen messages from where others have moved them, also if they were deleted there. */
    private void fetch(Burst burst, MailboxId place, EmailSet there, EmailSet strayed) {
        Optional<MailboxState> mailbox = now.mailbox(place);
        EmailSet left = strayed.intersect(there);
        if (!left.isEmpty() && mailbox.map(present::mayUse).orElse(present.isOwner())) {
            strayed.removeAll(left);
            mailbox.ifPresent(it -> moveHome(burst, it, left));
            EmailSet elsewhere = present.within(List.copyOf(now.mailboxes()), left);
            restore(burst, left.minus(elsewhere));
            strayed.addAll(elsewhere);
        }
    }

    /** Moves those of the messages that a mailbox has, and removes them from the set. */
    private void moveHome(Burst burst, MailboxState source, EmailSet left) {
        EmailSet here =
                left.intersect(present.contents(source))
                        .minus(carried.getOrDefault(source.id(), new EmailSet()));
        take(
                source,
                here,
                message -> {
                    MailboxName home = home(burst);
                    noteReaders(burst, home);
                    plan.put(source.id(), message, RecoveryPlan.undeleted(message.flags()), home);
                    addedTo(home).add(message.email());
                    left.remove(message.email());
                });
    }

    private void remove(MailboxState mailbox, EmailSet emails) {
        take(mailbox, emails, message -> plan.remove(mailbox.id(), message.uid()));
    }

    /** Visits the newest message with each of these contents that is not taken yet. */
    private void take(MailboxState mailbox, EmailSet emails, Consumer<MessageRow> action) {
        if (emails.isEmpty()) {
            return;
        }
        Roaring64NavigableMap uids =
                taken.computeIfAbsent(mailbox.id(), _ -> new Roaring64NavigableMap());
        IdSet ids = IdSet.of(emails.highest(Integer.MAX_VALUE).stream().mapToLong(EmailId::value));
        EmailSet visited = new EmailSet();
        for (Segment segment : mailbox.messages().segments().reversed()) {
            BitSet rows = segment.withEmails(ids);
            for (int row = rows.length() - 1; row >= 0; row = rows.previousSetBit(row - 1)) {
                long uid = segment.uid(row).value();
                if (!uids.contains(uid) && visited.add(segment.email(row))) {
                    uids.addLong(uid);
                    action.accept(segment.row(row));
                }
            }
        }
    }

    private void flagBack(Burst burst, EmailSet emails) {
        FlagChange change = burst.key.flags().orElseThrow();
        Map<EmailId, Flags> former =
                present.messages(burst, emails)
                        .collect(Collectors.toMap(NewMessage::email, NewMessage::flags));
        setFlags(
                burst,
                emails,
                message -> {
                    Flags had = Objects.requireNonNull(former.get(message.email()));
                    // Only a row that asks first may mark mail as deleted again.
                    Flags before = burst.step.rescues() ? had : RecoveryPlan.undeleted(had);
                    Flags after = change.applyTo(before);
                    return message.flags().minus(after.minus(before)).plus(before.minus(after));
                });
    }

    private void setFlags(Burst burst, EmailSet emails, Function<MessageRow, Flags> flags) {
        MailboxId id = burst.key.mailbox();
        now.mailbox(id).stream()
                .flatMap(it -> it.messages().all().stream())
                .flatMap(SelectedRows::stream)
                .filter(it -> emails.contains(it.email()))
                .forEach(it -> plan.put(id, it, flags.apply(it), plan.nameOf(id).orElseThrow()));
    }

    private void renameBack(Burst burst) {
        MailboxState past = burst.mailbox();
        Optional<MailboxName> name = plan.nameOf(past.id());
        if (name.isEmpty()) {
            plan.keep(1);
        } else if (burst.isDisplaced
                && !name.get().equals(past.name())
                && !plan.rename(past.id(), past.name())) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "Another mailbox has the name %s now: rename that one first"
                            .formatted(past.name()));
        }
    }

    /** Takes a mailbox out of Trash or Junk. If its name is taken, only its messages return. */
    private void undiscard(Burst burst) {
        MailboxId id = burst.key.mailbox();
        boolean isDue = burst.isDisplaced || !burst.pending().isEmpty();
        if (isDue
                && plan.nameOf(id)
                        .filter(it ->
                                burst.isHomeAs(now, it) || plan.rename(id, burst.mailbox().name()))
                        .isPresent()) {
            carried.put(id, burst.emails);
        }
    }
}
