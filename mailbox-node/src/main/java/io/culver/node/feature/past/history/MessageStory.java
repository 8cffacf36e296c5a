package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Origin;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects what happened to one content and all its copies. */
public final class MessageStory implements MailVisitor {
    private final EmailId email;
    private final Authors authors;
    private final Deque<Event> events = new ArrayDeque<>();
    private final Map<MailboxId, UidSet> places = new HashMap<>();
    private boolean hasBegun;
    private boolean isKnown;
    private long omitted;

    /** What happened. */
    public enum Kind {
        /** It was in the mailbox before the retained past; the time is its save date. */
        STORED,
        ARRIVED,
        RESTORED,
        COPIED,
        MOVED,
        FLAGGED,
        EXPUNGED,
        MAILBOX_RENAMED,
        MAILBOX_DELETED
    }

    /**
     * One thing that happened.
     *
     * @param target where it was copied or moved to, or the new name of its mailbox
     */
    public record Event(
            Instant time,
            Kind kind,
            MailboxName mailbox,
            Optional<MailboxName> target,
            Flags added,
            Flags removed,
            Author author) {}

    MessageStory(EmailId email, Authors authors) {
        this.email = email;
        this.authors = authors;
    }

    public EmailId email() {
        return email;
    }

    /** Oldest first. */
    public List<Event> events() {
        return List.copyOf(events);
    }

    /** The number of earlier events beyond {@link PastLimits#STORY_EVENTS}. */
    public long omitted() {
        return omitted;
    }

    /** The mailboxes that have the message in the state after the last entry. */
    List<MailboxName> mailboxes(AccountState now) {
        begin(now);
        return places.entrySet().stream()
                .filter(it -> !it.getValue().isEmpty())
                .map(it -> now.requireMailbox(it.getKey()).name())
                .sorted()
                .toList();
    }

    @Override
    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
        begin(before);
        return MailVisitor.super.visit(before, seq, entry);
    }

    private void begin(AccountState state) {
        if (hasBegun) {
            return;
        }
        hasBegun = true;
        var nobody = new Author(Origin.UNKNOWN, Optional.empty(), Optional.empty());
        List<Event> stored = new ArrayList<>();
        for (MailboxState mailbox : state.mailboxes()) {
            for (Segment segment : mailbox.messages().segments()) {
                for (int row = 0; row < segment.count(); row++) {
                    if (segment.email(row).equals(email)) {
                        place(mailbox.id(), segment.uid(row));
                        Flags flags = segment.flags().get(row);
                        stored.add(
                                new Event(
                                        segment.saved(row),
                                        Kind.STORED,
                                        mailbox.name(),
                                        Optional.empty(),
                                        flags,
                                        Flags.NONE,
                                        nobody));
                    }
                }
            }
        }
        stored.stream().sorted(Comparator.comparing(Event::time)).forEach(this::add);
    }

    private void place(MailboxId mailbox, Uid uid) {
        places.merge(mailbox, UidSet.of(uid), UidSet::union);
        isKnown = true;
    }

    private UidSet in(MailboxState mailbox) {
        return places.getOrDefault(mailbox.id(), UidSet.EMPTY);
    }

    private void add(Event event) {
        events.add(event);
        if (events.size() > PastLimits.STORY_EVENTS) {
            events.remove();
            omitted++;
        }
    }

    private void add(PastChange at, Kind kind, MailboxState mailbox, Optional<MailboxName> target) {
        add(
                new Event(
                        at.time(),
                        kind,
                        mailbox.name(),
                        target,
                        Flags.NONE,
                        Flags.NONE,
                        authors.of(at)));
    }

    private void add(PastChange at, Kind kind, MailboxState mailbox, Flags added, Flags removed) {
        add(
                new Event(
                        at.time(),
                        kind,
                        mailbox.name(),
                        Optional.empty(),
                        added,
                        removed,
                        authors.of(at)));
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        if (!in(mailbox).isEmpty()) {
            add(at, Kind.MAILBOX_DELETED, mailbox, Optional.empty());
        }
        places.remove(mailbox.id());
    }

    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {
        for (MailboxState it : at.tree(from)) {
            if (!in(it).isEmpty()) {
                add(at, Kind.MAILBOX_RENAMED, it, Optional.of(it.name().rebase(from, to)));
            }
        }
    }

    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i).email().equals(email)) {
                add(
                        at,
                        isKnown ? Kind.RESTORED : Kind.ARRIVED,
                        mailbox,
                        messages.get(i).flags(),
                        Flags.NONE);
                place(mailbox.id(), first.plus(i));
            }
        }
    }

    @Override
    public void transferred(PastChange at, Transfer it) {
        UidSet uids = in(it.source()).intersect(it.uids());
        if (uids.isEmpty()) {
            return;
        }
        if (it.isMove()) {
            places.put(it.source().id(), in(it.source()).minus(uids));
        }
        for (Uid uid : uids) {
            long position = it.uids().intersect(UidSet.of(new Uid(1), uid)).size() - 1;
            place(it.target(), it.first().plus(position));
        }
        add(at, it.isMove() ? Kind.MOVED : Kind.COPIED, it.source(), Optional.of(it.targetName()));
    }

    @Override
    public void flagged(PastChange at, MailboxState mailbox, UidSet uids, FlagChange change) {
        UidSet own = in(mailbox).intersect(uids);
        if (own.isEmpty()) {
            return;
        }
        mailbox.messages().select(own).stream()
                .flatMap(SelectedRows::stream)
                .forEach(it -> {
                    Flags after = change.applyTo(it.flags());
                    if (!after.equals(it.flags())) {
                        add(
                                at,
                                Kind.FLAGGED,
                                mailbox,
                                after.minus(it.flags()),
                                it.flags().minus(after));
                    }
                });
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        if (!in(mailbox).intersect(uids).isEmpty()) {
            places.put(mailbox.id(), in(mailbox).minus(uids));
            add(at, Kind.EXPUNGED, mailbox, Optional.empty());
        }
    }
}
