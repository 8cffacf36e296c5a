package io.culver.node.feature.past.undo;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.AccessControlList;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.FormerReaders;
import io.culver.node.feature.past.history.MailVisitor;
import io.culver.node.feature.past.history.PastChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows each message that a program has touched through all later changes. An earlier undo is a
 * change of others like any, so what it has taken back needs nothing more.
 */
final class MessageTrails implements MailVisitor {
    private final Program program;
    private final int limit;
    private final MailboxTrails mailboxes = new MailboxTrails();
    private final Map<MailboxId, Map<Uid, Trail>> existing = new HashMap<>();
    private final Map<EmailId, List<Expunged>> expunged = new LinkedHashMap<>();

    /** The rights on each mailbox at the changes of followed messages, and since when. */
    private final Map<MailboxId, Map<AccessControlList, Instant>> acls = new HashMap<>();

    private Instant time = Instant.MIN;
    private int followed;
    private long kept;
    private boolean isByProgram;

    /**
     * A message that the program has expunged.
     *
     * @param isMovedByOthers whether others may have moved it by COPY, and left the EXPUNGE undone
     */
    record Expunged(MailboxId home, NewMessage message, boolean isMovedByOthers) {}

    /**
     * Starts with no trails.
     *
     * @param limit of messages and mailboxes to follow; beyond it, the replay fails with {@code
     *     LIMIT}
     */
    MessageTrails(Program program, int limit) {
        this.program = program;
        this.limit = limit;
    }

    MailboxTrails mailboxes() {
        return mailboxes;
    }

    Map<Uid, Trail> existingIn(MailboxId mailbox) {
        return existing.getOrDefault(mailbox, Map.of());
    }

    /** Notes who could read the messages that return to a mailbox, which then has this name. */
    void addReaders(MailboxId mailbox, MailboxName home, FormerReaders readers) {
        acls.getOrDefault(mailbox, Map.of(AccessControlList.NONE, Instant.MIN))
                .forEach((acl, since) -> readers.add(home, acl, since));
    }

    private void noteRights(MailboxState mailbox) {
        acls.computeIfAbsent(mailbox.id(), _ -> new HashMap<>()).putIfAbsent(mailbox.acl(), time);
    }

    Stream<Expunged> expunged() {
        return expunged.values().stream().flatMap(List::stream);
    }

    /** The number of messages that the program moved, and others then moved on or expunged. */
    long kept() {
        return kept;
    }

    @Override
    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
        isByProgram = program.made(entry);
        time = entry.time();
        return MailVisitor.super.visit(before, seq, entry);
    }

    private Map<Uid, Trail> in(MailboxId mailbox) {
        return existing.computeIfAbsent(mailbox, _ -> new HashMap<>());
    }

    private Trail begin(@Nullable MailboxId home, Flags flags) {
        followed++;
        requireRoom();
        return new Trail(home, flags);
    }

    private void requireRoom() {
        if (followed + mailboxes.size() > limit) {
            throw MailboxLimit.UNDONE_MESSAGES.refusal();
        }
    }

    /** A message in a change. */
    @FunctionalInterface
    private interface Followed {
        void accept(Trail trail, Uid uid, NewMessage message, long position);
    }

    /** Visits those of the messages that have a trail. All get one in a change of the program. */
    private void follow(MailboxState mailbox, UidSet uids, Followed action) {
        if (!isByProgram && existingIn(mailbox.id()).isEmpty()) {
            return;
        }
        Map<Uid, Trail> trails = in(mailbox.id());
        long position = 0;
        for (SelectedRows rows : mailbox.messages().select(uids)) {
            for (int row : rows.rows().stream().toArray()) {
                Uid uid = rows.segment().uid(row);
                if (isByProgram && !trails.containsKey(uid)) {
                    trails.put(uid, begin(mailbox.id(), rows.segment().flags().get(row)));
                }
                Trail trail = trails.get(uid);
                if (trail != null) {
                    noteRights(mailbox);
                    action.accept(trail, uid, NewMessage.of(rows.segment(), row), position);
                }
                position++;
            }
        }
    }

    @Override
    public void created(PastChange at, NewMailbox mailbox) {
        mailboxes.created(mailbox, isByProgram);
        requireRoom();
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        expunged(at, mailbox, mailbox.messages().uids());
        existing.remove(mailbox.id());
        mailboxes.deleted(mailbox, isByProgram);
        requireRoom();
    }

    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {
        if (isByProgram) {
            mailboxes.renamedByProgram(at.tree(from));
        } else {
            mailboxes.renamedByOthers(at.tree(from), to);
        }
    }

    /** New mail is never taken back; only the program's own drafts need not be restored. */
    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        boolean isDrafts = DiscardedMail.roleOf(mailbox).equals(Optional.of(SpecialUse.DRAFTS));
        for (int i = 0; i < messages.size(); i++) {
            NewMessage message = messages.get(i);
            if (isByProgram && (isDrafts || message.flags().contains(Flag.DRAFT))) {
                in(mailbox.id()).put(first.plus(i), begin(null, message.flags()));
            }
            List<Expunged> restored = expunged.getOrDefault(message.email(), List.of());
            if (!restored.isEmpty()) {
                restored.remove(
                        restored.stream()
                                .filter(it ->
                                        mailboxes.isSame(it.home(), mailbox.id(), mailbox.name()))
                                .findFirst()
                                .orElse(restored.getFirst()));
            }
        }
    }

    @Override
    public void transferred(PastChange at, Transfer it) {
        MailboxId source = it.source().id();
        follow(
                it.source(),
                it.uids(),
                (trail, uid, _, position) -> {
                    Uid after = it.first().plus(position);
                    if (it.isMove()) {
                        in(source).remove(uid);
                        in(it.target()).put(after, trail);
                        if (!isByProgram) {
                            movedByOthers(trail, it);
                        }
                    } else if (isByProgram) {
                        trail.copy = begin(null, trail.flags);
                        in(it.target()).put(after, trail.copy);
                    } else {
                        trail.isTakenOver |= !source.equals(trail.home);
                    }
                });
    }

    private void movedByOthers(Trail trail, Transfer move) {
        MailboxId home = trail.home;
        if (home == null) {
            trail.isTakenOver = true;
        } else if (trail.isDisplacedIn(move.source().id())
                && !mailboxes.isSame(home, move.target(), move.targetName())) {
            kept++;
        }
        trail.home = move.target();
    }

    @Override
    public void flagged(PastChange at, MailboxState mailbox, UidSet uids, FlagChange change) {
        follow(
                mailbox,
                uids,
                (trail, _, message, _) -> {
                    if (!isByProgram) {
                        Flags before = message.flags();
                        Flags after = change.applyTo(before);
                        trail.flags =
                                trail.flags.minus(before.minus(after)).plus(after.minus(before));
                    }
                });
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        boolean isExpiry = at.isExpiryIn(mailbox);
        follow(
                mailbox,
                uids,
                (trail, uid, message, _) -> {
                    in(mailbox.id()).remove(uid);
                    trail.isExpunged = true;
                    // EXPUNGE and expiry choose no messages: who marked or discarded them has
                    // deleted them.
                    boolean isMarked =
                            message.flags().contains(Flag.DELETED)
                                    && !trail.flags.contains(Flag.DELETED);
                    boolean isDisplaced = trail.isDisplacedIn(mailbox.id());
                    if (isByProgram || isMarked || (isExpiry && isDisplaced)) {
                        expungedByProgram(trail, message);
                    } else if (isDisplaced) {
                        kept++;
                    }
                });
    }

    private void expungedByProgram(Trail trail, NewMessage message) {
        MailboxId home = trail.home;
        Trail copy = trail.copy;
        if (home == null) {
            return;
        }
        if (copy == null || (copy.isExpunged && !copy.isTakenOver)) {
            boolean isMovedByOthers = trail.isTakenOver || trail.flags.contains(Flag.DELETED);
            expunged.computeIfAbsent(message.email(), _ -> new ArrayList<>(1))
                    .add(new Expunged(home, message.withFlags(trail.flags), isMovedByOthers));
        } else if (copy.home == null && !copy.isExpunged) {
            copy.home = home;
        } else {
            kept++;
        }
    }
}
