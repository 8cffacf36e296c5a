package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** A mutable set of email ids. They are dense, so each takes two octets at most. */
public final class EmailSet {
    /** Up to this size, looking each id up is quicker than copying bitmaps. */
    private static final int FEW = 32;

    /** Nearly all ids are in one bitmap, so cached counts would cost more than they save. */
    private final Roaring64NavigableMap ids =
            new Roaring64NavigableMap(/* signedLongs= */ false, /* cacheCardinalities= */ false);

    /** The contents of these messages. */
    public static EmailSet of(Messages messages) {
        EmailSet set = new EmailSet();
        for (Segment segment : messages.segments()) {
            for (int row = 0; row < segment.count(); row++) {
                set.ids.addLong(segment.email(row).value());
            }
        }
        return set;
    }

    /** The contents of these messages. */
    public static EmailSet of(List<SelectedRows> selected) {
        EmailSet set = new EmailSet();
        for (SelectedRows it : selected) {
            BitSet rows = it.rows();
            for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
                set.ids.addLong(it.segment().email(row).value());
            }
        }
        return set;
    }

    /** The contents of all messages of an account. */
    public static EmailSet of(AccountState state) {
        EmailSet set = new EmailSet();
        state.mailboxes().forEach(it -> set.addAll(of(it.messages())));
        return set;
    }

    public static EmailSet with(List<EmailId> emails) {
        EmailSet set = new EmailSet();
        emails.forEach(set::add);
        return set;
    }

    /** Returns whether the id is new. */
    public boolean add(EmailId email) {
        boolean isNew = !contains(email);
        ids.addLong(email.value());
        return isNew;
    }

    /** Returns whether the set had the id. */
    public boolean remove(EmailId email) {
        boolean hadIt = contains(email);
        ids.removeLong(email.value());
        return hadIt;
    }

    public void addAll(EmailSet other) {
        if (other.size() > FEW) {
            ids.or(other.ids);
        } else {
            other.ids.forEach(ids::addLong);
        }
    }

    public void removeAll(EmailSet other) {
        ids.andNot(other.ids);
    }

    /** A new set. */
    public EmailSet minus(EmailSet other) {
        EmailSet rest = new EmailSet();
        rest.addAll(this);
        rest.removeAll(other);
        return rest;
    }

    /** A new set. */
    public EmailSet intersect(EmailSet other) {
        if (other.size() < size()) {
            return other.intersect(this);
        }
        if (size() > FEW) {
            return minus(minus(other));
        }
        EmailSet both = new EmailSet();
        ids.forEach(id -> {
            if (other.ids.contains(id)) {
                both.ids.addLong(id);
            }
        });
        return both;
    }

    /** In ascending order. */
    public void forEach(Consumer<EmailId> action) {
        ids.forEach(id -> action.accept(new EmailId(id)));
    }

    /** A new set with the ids that any of these things has. */
    public static <T> EmailSet union(Collection<T> things, Function<T, EmailSet> emails) {
        EmailSet all = new EmailSet();
        things.forEach(it -> all.addAll(emails.apply(it)));
        return all;
    }

    public boolean contains(EmailId email) {
        return ids.contains(email.value());
    }

    public long size() {
        return ids.getLongCardinality();
    }

    public boolean isEmpty() {
        return ids.isEmpty();
    }

    /** The {@code count} highest ids, which are those of the newest contents, descending. */
    public List<EmailId> highest(int count) {
        List<EmailId> highest = new ArrayList<>();
        for (var it = ids.getReverseLongIterator(); it.hasNext() && highest.size() < count; ) {
            highest.add(new EmailId(it.next()));
        }
        return highest;
    }
}
