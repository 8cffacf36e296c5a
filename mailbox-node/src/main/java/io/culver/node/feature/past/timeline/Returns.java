package io.culver.node.feature.past.timeline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.model.AccountId;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.node.feature.past.history.Authors;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.timeline.Burst.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the open messages of bursts through the later entries of the log, until they are back.
 * Each return closes the deletion that it makes up for, so that no undo can double a message.
 */
final class Returns {
    /**
     * Neighbouring ids share an entry of the index, which keeps it small for a million messages.
     */
    private static final int IDS_PER_BUCKET = 16;

    private final Map<Long, List<Burst>> byBucket = new HashMap<>();
    private final Map<MailboxName, List<Burst>> displaced = new HashMap<>();
    private final Authors authors;

    Returns(Authors authors) {
        this.authors = authors;
    }

    void await(Burst burst, EmailSet emails) {
        if (burst.isOfMailbox()) {
            displaced.computeIfAbsent(burst.mailbox().name(), _ -> new ArrayList<>()).add(burst);
        }
        if (burst.step.onlyRenames()) {
            return;
        }
        burst.open.addAll(emails);
        for (long bucket : buckets(emails)) {
            List<Burst> here = byBucket.computeIfAbsent(bucket, _ -> new ArrayList<>(2));
            if (!here.contains(burst)) {
                here.add(burst);
            }
        }
    }

    void retain(Set<Burst> kept) {
        byBucket.values().forEach(it -> it.retainAll(kept));
        displaced.values().forEach(it -> it.retainAll(kept));
        displaced.values().removeIf(List::isEmpty);
    }

    private static List<Long> buckets(EmailSet emails) {
        List<Long> buckets = new ArrayList<>();
        emails.forEach(it -> {
            long bucket = it.value() / IDS_PER_BUCKET;
            if (buckets.isEmpty() || buckets.getLast() != bucket) {
                buckets.add(bucket);
            }
        });
        return buckets;
    }

    /** The bursts in which some of these messages may be open. */
    Set<Burst> awaiting(EmailSet emails) {
        Set<Burst> found = new LinkedHashSet<>();
        for (long bucket : buckets(emails)) {
            List<Burst> here = byBucket.get(bucket);
            if (here != null) {
                here.removeIf(it -> it.open.isEmpty());
                found.addAll(here);
            }
        }
        return found;
    }

    /** A mailbox was created with this name, or renamed to it. */
    void appeared(PastChange at, MailboxId mailbox, MailboxName name) {
        List<Burst> waiting = displaced.get(name);
        if (waiting == null) {
            return;
        }
        for (Burst it : waiting) {
            boolean isRename = it.step.onlyRenames();
            if (!isRename || it.key.mailbox().equals(mailbox)) {
                it.isDisplaced = false;
                note(at, it, isRename ? it.emails : new EmailSet());
            }
        }
        waiting.removeIf(it -> !it.isDisplaced);
    }

    /**
     * Messages have entered a mailbox.
     *
     * @param source absent if they were restored
     */
    void arrived(
            PastChange at,
            Optional<MailboxState> source,
            MailboxId mailbox,
            MailboxName name,
            EmailSet emails) {
        List<Burst> others = new ArrayList<>();
        EmailSet found = new EmailSet();
        EmailSet undiscarded = new EmailSet();
        for (Burst it : awaiting(emails)) {
            boolean hasLost = it.step.deletes() || it.step.discards();
            if ((hasLost || it.kind() == Kind.MOVED) && isHome(at.before(), it, mailbox, name)) {
                EmailSet back = close(at, it, emails).minus(it.rescued);
                if (hasLost) {
                    found.addAll(back);
                }
                if (it.step.discards()) {
                    undiscarded.addAll(back);
                }
            } else if (hasLost && source.map(from -> isBinOf(at, it, from)).orElse(true)) {
                others.add(it);
            }
        }
        for (Burst it : others) {
            if (it.step.from().isPresent()) {
                // What happened to them in Trash or Junk is over, too.
                close(at, it, undiscarded);
            }
            strayed(at, it, name, emails.minus(found));
        }
    }

    /**
     * A restored folder has lost messages. They are not missing, but an undo still takes them home.
     */
    void copied(EmailSet emails) {
        awaiting(emails).stream()
                .filter(it -> it.step.loses())
                .forEach(it -> it.excused.addAll(it.open.intersect(emails)));
    }

    private static boolean isHome(
            AccountState state, Burst burst, MailboxId mailbox, MailboxName name) {
        return mailbox.equals(burst.key.mailbox())
                ? burst.isHomeAs(state, name)
                : name.equals(burst.mailbox().name()) && burst.original(state).isEmpty();
    }

    /** Whether the mail that a burst has discarded can be in this mailbox. */
    private static boolean isBinOf(PastChange at, Burst burst, MailboxState mailbox) {
        return burst.step.discards()
                && (burst.place().equals(mailbox.id())
                        || DiscardedMail.kindOf(at.before(), mailbox).isPresent());
    }

    /** Lost messages have turned up in a mailbox that did not miss them. */
    private void strayed(PastChange at, Burst burst, MailboxName name, EmailSet emails) {
        Optional<SpecialUse> bin = DiscardedMail.kindOf(at.before(), name);
        if (burst.step.deletes()) {
            close(at, burst, emails);
        } else if (bin.isEmpty() || (bin.get() == SpecialUse.JUNK && burst.step.trashes())) {
            rescue(at, burst, emails);
        }
    }

    private static void rescue(PastChange at, Burst burst, EmailSet emails) {
        EmailSet rescued = burst.open.intersect(emails);
        if (!rescued.isEmpty()) {
            burst.rescued.addAll(rescued);
            burst.firstReturn = Math.min(burst.firstReturn, at.seq().value());
        }
    }

    /** Messages were moved to another account, or by an upload. */
    void wentAbroad(PastChange at, MailboxState mailbox, EmailSet emails) {
        awaiting(emails).stream()
                .filter(it -> isBinOf(at, it, mailbox))
                .forEach(it -> rescue(at, it, emails));
    }

    /** Deleted messages were uploaded again, and leave the rows of their deletion. */
    void replaced(PastChange at, EmailSet emails) {
        for (Burst it : awaiting(emails)) {
            if (it.kind() == Kind.DELETED && it.key.isPlain()) {
                it.emails.removeAll(it.open.intersect(emails));
                it.open.removeAll(emails);
            } else {
                close(at, it, emails);
            }
        }
    }

    /** Messages have come back from another account, with new ids. */
    void cameBack(PastChange at, EmailSet emails) {
        for (Burst it : awaiting(emails)) {
            close(at, it, emails);
        }
    }

    /**
     * Deleted messages that earlier bursts have moved to Trash.
     *
     * @param recent those for which both steps are one accident
     */
    record Trashed(EmailSet all, EmailSet recent) {}

    Trashed deleted(PastChange at, MailboxState mailbox, EmailSet emails) {
        var trashed = new Trashed(new EmailSet(), new EmailSet());
        for (Burst it : awaiting(emails)) {
            if (it.kind() == Kind.RESTORED && it.place().equals(mailbox.id())) {
                close(at, it, emails);
            } else if (it.step.trashes() && isBinOf(at, it, mailbox)) {
                EmailSet own = it.open.intersect(emails).minus(it.rescued).minus(it.excused);
                it.emptied.addAll(own);
                trashed.all.addAll(own);
                if (at.isExpiryIn(mailbox)) {
                    it.excused.addAll(own);
                } else if (isOneAccident(it, at)) {
                    trashed.recent.addAll(own);
                }
            }
        }
        return trashed;
    }

    /** Whether a move to Trash and a deletion there are shown as one row. */
    static boolean isOneAccident(Burst trashing, PastChange deletion) {
        // Another guest may not see the first row, and needs one of their own.
        Optional<AccountId> guest = Device.of(deletion.entry()).guest();
        return (guest.isEmpty() || guest.equals(trashing.key.device().guest()))
                && !deletion.time().isAfter(trashing.last.plus(TimelineLimits.EMPTIED_WITHIN));
    }

    /** Closes the messages whose earlier change of flags this one reverses. */
    void flagged(PastChange at, MailboxState mailbox, FlagChange change, EmailSet emails) {
        for (Burst it : awaiting(emails)) {
            if (it.kind() == Kind.FLAGGED && it.place().equals(mailbox.id())) {
                FlagChange earlier = it.key.flags().orElseThrow();
                Flags after = change.applyTo(earlier.applyTo(Flags.NONE));
                if (!earlier.applyTo(after).equals(after)) {
                    close(at, it, emails);
                }
            }
        }
    }

    /**
     * Messages have lost \Deleted, or left their mailbox. Unless an undo did it, they leave the row
     * of their mark. A selected row keeps them: they may have been expunged since it was shown.
     *
     * @return the bursts that are empty now
     */
    List<Burst> unmarked(PastChange at, MailboxState mailbox, EmailSet emails) {
        List<Burst> empty = new ArrayList<>();
        for (Burst it : awaiting(emails)) {
            if (it.kind() != Kind.MARKED || !it.place().equals(mailbox.id())) {
                continue;
            }
            if (it.isSelected || it.isUndoneBy(at)) {
                close(at, it, emails);
            } else {
                it.emails.removeAll(it.undos.isEmpty() ? emails : it.open.intersect(emails));
                it.open.removeAll(emails);
                if (it.emails.isEmpty()) {
                    empty.add(it);
                }
            }
        }
        return empty;
    }

    /** Returns those of the messages that were open. */
    @CanIgnoreReturnValue
    private EmailSet close(PastChange at, Burst burst, EmailSet emails) {
        EmailSet back = burst.open.intersect(emails);
        if (!back.isEmpty()) {
            burst.open.removeAll(back);
            note(at, burst, back);
        }
        return back;
    }

    private void note(PastChange at, Burst burst, EmailSet back) {
        burst.firstReturn = Math.min(burst.firstReturn, at.seq().value());
        if (burst.isUndoneBy(at)) {
            burst.undos.add(new Burst.Undo(at.seq().value(), at.time(), authors.of(at), back));
        }
    }
}
