package io.culver.node.past.timeline;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.past.history.Authors;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.history.MailVisitor;
import io.culver.node.past.history.PastChange;
import io.culver.node.past.history.PastLimits;
import io.culver.node.past.timeline.Burst.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the {@link Burst}s in the past of an account: all, or those of one row with their
 * messages.
 */
final class Bursts implements MailVisitor {
    private final Instant since;
    private final Authors authors;
    private final Optional<RowRange> only;
    private final Set<Burst> all = new LinkedHashSet<>();
    private final Map<Burst.Key, Burst> latest = new HashMap<>();
    private final Map<MailboxId, List<Burst>> marked = new HashMap<>();
    private final HalfMoves halfMoves = new HalfMoves();
    private final ReplacedDrafts drafts = new ReplacedDrafts();
    private final EmailSet everDeleted = new EmailSet();

    /** Who made the first change of the wanted row; absent while that was not seen. */
    private Optional<Device> device = Optional.empty();

    private long held;

    Bursts(Instant since, Authors authors, Optional<RowRange> only) {
        this.since = since;
        this.authors = authors;
        this.only = only;
    }

    /** In the order of their beginnings. */
    List<Burst> all() {
        keepLargest();
        return List.copyOf(all);
    }

    /** A row that is undone needs the flags of its messages. */
    @Override
    public boolean skims() {
        return only.isEmpty();
    }

    boolean hasFoundRow() {
        return device.isPresent();
    }

    private void keepLargest() {
        all.removeIf(it -> !it.isWorthARow());
        all.stream()
                .sorted(Comparator.comparingLong(it -> it.emails.size()))
                .limit(Math.max(0, all.size() - TimelineLimits.ROWS))
                .toList()
                .forEach(all::remove);
        latest.values().retainAll(all);
        marked.values().forEach(it -> it.retainAll(all));
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        var _ =
                remove(
                        at,
                        key(at, Kind.MAILBOX_DELETED, mailbox),
                        mailbox,
                        mailbox.messages().all());
    }

    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {
        List<MailboxState> tree = at.tree(from);
        open(at, key(at, Kind.MAILBOX_RENAMED, tree.getFirst()), tree.getFirst(), Optional.of(to))
                .ifPresent(burst -> {
                    tree.forEach(
                            it -> add(burst, at, it.messages().all(), EmailSet.of(it.messages())));
                    only.ifPresent(_ -> burst.tree.addAll(tree));
                });
    }

    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        drafts.appended(at, messages);
        if (at.entry().origin() instanceof Origin.Operator) {
            EmailSet restored = new EmailSet();
            messages.stream()
                    .map(NewMessage::email)
                    .filter(everDeleted::contains)
                    .forEach(restored::add);
            if (!restored.isEmpty()) {
                open(at, key(at, Kind.RESTORED, mailbox), mailbox, Optional.empty())
                        .ifPresent(it -> it.add(at, restored));
            }
        }
    }

    @Override
    public void transferred(PastChange at, Transfer it) {
        if (it.source().id().equals(it.target())) {
            return;
        }
        if (it.isMove()) {
            moved(at, it.source(), it.uids(), it.target(), it.targetName());
        } else {
            halfMoves.copied(at, it);
        }
    }

    private void moved(
            PastChange at, MailboxState source, UidSet uids, MailboxId target, MailboxName name) {
        List<SelectedRows> rows = source.messages().select(uids);
        EmailSet emails = EmailSet.of(rows);
        unmark(source, emails);
        if (DiscardedMail.isInTrash(at.before(), name)) {
            drafts.leaveOut(at, source, rows, emails);
        }
        only.ifPresent(_ -> all.forEach(it -> follow(it, source.id(), target, emails)));
        var key =
                new Burst.Key(
                        Device.of(at.entry()),
                        Kind.MOVED,
                        source.id(),
                        Optional.of(target),
                        Optional.empty());
        open(at, key, source, Optional.of(name))
                .ifPresent(it -> {
                    add(it, at, rows, emails);
                    if (only.isPresent()) {
                        it.whereabouts.values().forEach(there -> there.removeAll(emails));
                        it.whereabouts.computeIfAbsent(target, _ -> new EmailSet()).addAll(emails);
                    }
                });
    }

    private static void follow(Burst burst, MailboxId source, MailboxId target, EmailSet emails) {
        EmailSet here = burst.whereabouts.get(source);
        if (here != null) {
            EmailSet leaving = emails.intersect(here);
            here.removeAll(leaving);
            burst.whereabouts.computeIfAbsent(target, _ -> new EmailSet()).addAll(leaving);
        }
    }

    @Override
    public void flagged(PastChange at, MailboxState mailbox, UidSet uids, FlagChange change) {
        List<SelectedRows> rows = mailbox.messages().select(uids);
        if (change.applyTo(Flags.NONE).contains(Flag.DELETED)) {
            halfMoves.marked(at, mailbox, uids);
            remove(at, key(at, Kind.MARKED, mailbox), mailbox, rows)
                    .ifPresent(it -> {
                        List<Burst> here =
                                marked.computeIfAbsent(mailbox.id(), _ -> new ArrayList<>());
                        if (!here.contains(it)) {
                            here.add(it);
                        }
                    });
            return;
        }
        EmailSet emails = EmailSet.of(rows);
        if (!change.applyTo(Flags.of(Flag.DELETED)).contains(Flag.DELETED)) {
            halfMoves.unmarked(mailbox, uids);
            unmark(mailbox, emails);
        }
        if (change.isReplacement() || !change.flags().isEmpty()) {
            var key =
                    new Burst.Key(
                            Device.of(at.entry()),
                            Kind.FLAGGED,
                            mailbox.id(),
                            Optional.empty(),
                            Optional.of(change));
            open(at, key, mailbox, Optional.empty()).ifPresent(it -> add(it, at, rows, emails));
        }
    }

    /**
     * A row that was asked for keeps its messages: they may have been expunged since it was shown.
     */
    private void unmark(MailboxState mailbox, EmailSet emails) {
        List<Burst> here = marked.get(mailbox.id());
        if (here != null && only.isEmpty()) {
            here.forEach(it -> it.emails.removeAll(emails));
            here.stream()
                    .filter(it -> it.emails.isEmpty())
                    .forEach(it -> {
                        all.remove(it);
                        latest.remove(it.key, it);
                    });
            here.removeIf(it -> it.emails.isEmpty());
        }
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        UidSet rest =
                halfMoves.expunged(
                        at,
                        mailbox,
                        uids,
                        (route, some) ->
                                moved(at, mailbox, some, route.target(), route.targetName()));
        var _ =
                remove(
                        at,
                        key(at, Kind.DELETED, mailbox),
                        mailbox,
                        mailbox.messages().select(rest));
    }

    @Override
    public void replaced(PastChange at, MailboxState mailbox, Uid uid) {}

    private Optional<Burst> remove(
            PastChange at, Burst.Key key, MailboxState mailbox, List<SelectedRows> rows) {
        EmailSet emails = EmailSet.of(rows);
        unmark(mailbox, emails);
        if (key.kind() != Kind.MARKED) {
            everDeleted.addAll(emails);
        }
        if (key.kind() != Kind.MAILBOX_DELETED) {
            drafts.leaveOut(at, mailbox, rows, emails);
            if (emails.isEmpty()) {
                return Optional.empty();
            }
        }
        Optional<Burst> burst = open(at, key, mailbox, Optional.empty());
        burst.ifPresent(it -> add(it, at, rows, emails));
        return burst;
    }

    private static Burst.Key key(PastChange at, Kind kind, MailboxState mailbox) {
        return new Burst.Key(
                Device.of(at.entry()), kind, mailbox.id(), Optional.empty(), Optional.empty());
    }

    /** The burst to which a change belongs; absent if that is not wanted. */
    private Optional<Burst> open(
            PastChange at, Burst.Key key, MailboxState mailbox, Optional<MailboxName> target) {
        if (at.time().isBefore(since) || only.filter(it -> !isInRow(it, at, key)).isPresent()) {
            return Optional.empty();
        }
        Burst burst = latest.get(key);
        if (burst == null || !burst.continuesAt(at.time())) {
            if (all.size() >= 2 * TimelineLimits.ROWS) {
                keepLargest();
            }
            burst = new Burst(at, key, mailbox, target, authors.of(at));
            all.add(burst);
            latest.put(key, burst);
        }
        return Optional.of(burst);
    }

    private boolean isInRow(RowRange row, PastChange at, Burst.Key key) {
        if (!row.contains(at.seq())) {
            return false;
        }
        boolean isResult = row.part().isEmpty();
        if (device.isPresent()) {
            return isResult ? device.get().equals(key.device()) : latest.containsKey(key);
        }
        device =
                Optional.of(key.device())
                        .filter(it ->
                                isResult
                                        ? it.isOperation()
                                        : at.seq().value() == row.first()
                                                && key.part().equals(row.part()));
        return device.isPresent();
    }

    private void add(Burst burst, PastChange at, List<SelectedRows> rows, EmailSet emails) {
        burst.add(at, emails);
        if (only.isPresent()) {
            for (SelectedRows it : rows) {
                held += it.rows().cardinality() + PastLimits.MESSAGES_PER_DELETION;
                if (held > PastLimits.LOST_MESSAGES) {
                    throw MailboxLimit.UNDELETED_MESSAGES.refusal();
                }
                burst.rows.add(it.compact());
            }
        }
    }
}
