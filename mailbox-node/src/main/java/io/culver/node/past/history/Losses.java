package io.culver.node.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Finds the {@link Loss}es in the past of an account. Mail that was moved to another mailbox, also
 * by COPY and EXPUNGE, is not lost; mail that was moved to the trash is, from where it was before.
 */
final class Losses implements MailVisitor {
    private static final Comparator<Loss> LARGEST_FIRST =
            Comparator.comparingLong(Loss::messages).thenComparing(Loss::last).reversed();

    private final Instant since;
    private final Authors authors;
    private final RowChoice choice;
    private final List<Loss> all = new ArrayList<>();
    private final Map<Group, Loss> latest = new HashMap<>();

    /** The UIDs of messages that were copied to a mailbox outside the trash, and to one inside. */
    private final Map<MailboxId, Roaring64NavigableMap> filed = new HashMap<>();

    private final Map<MailboxId, Roaring64NavigableMap> trashed = new HashMap<>();

    private final EmailSet everLost = new EmailSet();
    private final EmailSet lostOutsideTrash = new EmailSet();
    private long held;

    /** Says of which deletions the messages are needed, and not just their number. */
    @FunctionalInterface
    interface RowChoice {
        RowChoice NONE = (_, _) -> false;

        boolean includes(Loss loss, Instant time);
    }

    private record Group(MailboxId mailbox, Loss.Kind kind, Optional<Author.Device> device) {}

    /**
     * Starts with no losses.
     *
     * @param since ignores earlier deletions
     */
    Losses(Instant since, Authors authors, RowChoice choice) {
        this.since = since;
        this.authors = authors;
        this.choice = choice;
    }

    /** The losses that remain in the state after the last entry, largest first. */
    List<Loss> remaining(AccountState now) {
        Map<MailboxId, EmailSet> contents = new HashMap<>();
        EmailSet trash = new EmailSet();
        now.mailboxes().stream()
                .filter(it -> DiscardedMail.isInTrash(now, it.name()))
                .forEach(it -> trash.addAll(EmailSet.of(it.messages())));
        for (Loss loss : all) {
            now.mailbox(loss.mailbox().id())
                    .filter(it -> loss.wasInTrash() || !DiscardedMail.isInTrash(now, it.name()))
                    .or(() -> now.mailbox(loss.mailbox().name()))
                    .ifPresent(home -> {
                        loss.foundMailbox();
                        loss.found(
                                contents.computeIfAbsent(
                                        home.id(), _ -> EmailSet.of(home.messages())));
                    });
            loss.countInTrash(trash);
        }
        keepLargest(PastLimits.LOSSES);
        return all;
    }

    private void keepLargest(int count) {
        all.removeIf(Loss::isOver);
        all.sort(LARGEST_FIRST);
        if (all.size() > count) {
            all.subList(count, all.size()).clear();
        }
        latest.values().retainAll(new HashSet<>(all));
    }

    @Override
    public void created(PastChange at, NewMailbox mailbox) {
        all.stream()
                .filter(it -> it.isFrom(mailbox.id(), mailbox.name()))
                .forEach(Loss::foundMailbox);
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        UidSet uids = mailbox.messages().uids();
        lose(at, Loss.Kind.MAILBOX_DELETED, mailbox, uids.minus(among(filed, mailbox, uids)));
        filed.remove(mailbox.id());
        trashed.remove(mailbox.id());
    }

    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {
        boolean isToTrash = DiscardedMail.isInTrash(at.before(), to);
        if (isToTrash == DiscardedMail.isInTrash(at.before(), from)
                || at.before().requireMailbox(from).use().isPresent()) {
            return;
        }
        for (MailboxState it : at.tree(from)) {
            if (isToTrash) {
                lose(at, Loss.Kind.MAILBOX_DELETED, it, it.messages().uids());
            } else {
                MailboxName name = it.name().rebase(from, to);
                all.stream().filter(loss -> loss.isFrom(it.id(), name)).forEach(Loss::foundMailbox);
                arrived(it.id(), name, EmailSet.of(it.messages()), true);
            }
        }
    }

    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        if (messages.stream().anyMatch(it -> everLost.contains(it.email()))) {
            EmailSet restored = new EmailSet();
            messages.forEach(it -> restored.add(it.email()));
            boolean isBack = !DiscardedMail.isInTrash(at.before(), mailbox.name());
            arrived(mailbox.id(), mailbox.name(), restored, isBack);
        }
    }

    @Override
    public void transferred(PastChange at, Transfer it) {
        boolean isFromTrash = DiscardedMail.isInTrash(at.before(), it.source().name());
        boolean isToTrash = DiscardedMail.isInTrash(at.before(), it.targetName());
        if (!it.isMove()) {
            var uids =
                    (isToTrash && !isFromTrash ? trashed : filed)
                            .computeIfAbsent(it.source().id(), _ -> new Roaring64NavigableMap());
            it.uids().forEach(uid -> uids.addLong(uid.value()));
        } else if (isToTrash && !isFromTrash) {
            lose(at, Loss.Kind.TRASHED, it.source(), it.uids());
        }
        if (!isToTrash) {
            arrived(it.target(), it.targetName(), EmailSet.of(it.rows()), isFromTrash);
        }
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        boolean isExpiredJunk =
                at.entry().origin() instanceof Origin.Unknown
                        && DiscardedMail.kindOf(at.before(), mailbox)
                                .equals(Optional.of(SpecialUse.JUNK));
        if (!isExpiredJunk) {
            UidSet inTrash = among(trashed, mailbox, uids);
            lose(at, Loss.Kind.TRASHED, mailbox, inTrash);
            lose(
                    at,
                    Loss.Kind.EXPUNGED,
                    mailbox,
                    uids.minus(inTrash).minus(among(filed, mailbox, uids)));
        }
    }

    /** Nobody misses the former version of a draft. */
    @Override
    public void replaced(PastChange at, MailboxState mailbox, Uid uid) {}

    private static UidSet among(
            Map<MailboxId, Roaring64NavigableMap> marked, MailboxState mailbox, UidSet uids) {
        UidSet.Builder found = UidSet.builder();
        Roaring64NavigableMap here = marked.get(mailbox.id());
        if (here != null) {
            for (Uid uid : uids) {
                if (here.contains(uid.value())) {
                    found.add(uid);
                }
            }
        }
        return found.build();
    }

    private void lose(PastChange at, Loss.Kind kind, MailboxState mailbox, UidSet uids) {
        if (at.time().isBefore(since)) {
            return;
        }
        boolean isInTrash = DiscardedMail.isInTrash(at.before(), mailbox.name());
        List<SelectedRows> rows = mailbox.messages().select(uids);
        EmailSet emails = EmailSet.of(rows);
        if (isInTrash) {
            emails.removeAll(lostOutsideTrash);
        } else {
            lostOutsideTrash.addAll(emails);
        }
        if (emails.isEmpty() && (isInTrash || kind != Loss.Kind.MAILBOX_DELETED)) {
            return;
        }
        everLost.addAll(emails);
        Loss loss = lossFor(at, kind, mailbox);
        loss.add(at.time(), emails);
        if (choice.includes(loss, at.time())) {
            hold(loss, rows);
        }
    }

    private Loss lossFor(PastChange at, Loss.Kind kind, MailboxState mailbox) {
        var group = new Group(mailbox.id(), kind, Author.deviceOf(at.entry()));
        Loss loss = latest.get(group);
        if (loss == null || kind == Loss.Kind.MAILBOX_DELETED || !loss.continuesAt(at.time())) {
            if (all.size() == 2 * PastLimits.LOSSES) {
                keepLargest(PastLimits.LOSSES);
            }
            loss = new Loss(at, kind, mailbox, authors.of(at));
            all.add(loss);
            latest.put(group, loss);
        }
        return loss;
    }

    private void hold(Loss loss, List<SelectedRows> rows) {
        for (SelectedRows it : rows) {
            held += it.rows().cardinality() + PastLimits.MESSAGES_PER_DELETION;
            if (held > PastLimits.LOST_MESSAGES) {
                throw MailboxLimit.UNDELETED_MESSAGES.refusal();
            }
            loss.rows().add(it.compact());
        }
    }

    /**
     * Ends the losses of messages that are in their mailbox again.
     *
     * @param isBack whether they were deleted or in the trash: then it may be another mailbox
     */
    private void arrived(MailboxId mailbox, MailboxName name, EmailSet emails, boolean isBack) {
        EmailSet found = emails.intersect(everLost);
        if (found.isEmpty()) {
            return;
        }
        EmailSet elsewhere = found.minus(new EmailSet());
        for (Loss it : all) {
            if (it.isFrom(mailbox, name)) {
                elsewhere.removeAll(it.emails());
                it.found(found);
            }
        }
        if (isBack && !elsewhere.isEmpty()) {
            all.forEach(it -> it.found(elsewhere));
        }
    }
}
