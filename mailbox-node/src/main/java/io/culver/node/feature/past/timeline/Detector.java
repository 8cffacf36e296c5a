package io.culver.node.feature.past.timeline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.MailVisitor;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.timeline.Burst.Cause;
import io.culver.node.feature.past.timeline.Burst.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Decides what each entry of a log means for the user's mail. All views of lost mail come from
 * here.
 */
final class Detector implements MailVisitor {
    private final Bursts bursts;
    private final Returns returns;
    private final Crossings crossings;
    private final Reuploads reuploads;
    private final HalfMoves halfMoves = new HalfMoves();
    private final ReplacedDrafts drafts;
    private final EmailSet everDeleted = new EmailSet();

    /** Uploads whose originals count as missing, until they leave the trash. */
    private final EmailSet uploadedToTrash = new EmailSet();

    Detector(Bursts bursts, Crossings crossings, Reuploads reuploads, VersionNames versions) {
        this.drafts = new ReplacedDrafts(versions);
        this.bursts = bursts;
        this.returns = bursts.returns();
        this.crossings = crossings;
        this.reuploads = reuploads;
    }

    /** A row that is undone needs the flags of its messages. */
    @Override
    public boolean skims() {
        return bursts.isList();
    }

    @Override
    public void created(PastChange at, NewMailbox mailbox) {
        returns.appeared(at, mailbox.id(), mailbox.name());
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        List<SelectedRows> rows = mailbox.messages().all();
        EmailSet emails = EmailSet.of(rows);
        noteDeleted(at, mailbox, emails);
        Returns.Trashed trashed = returns.deleted(at, mailbox, emails);
        Step step = Step.of(at, Kind.MAILBOX_DELETED, mailbox);
        boolean isEmptying =
                step.from().isPresent()
                        && bursts.wasJustTrashed(at, mailbox)
                        && trashed.recent().size() == emails.size();
        bursts.add(at, isEmptying ? step.with(Cause.EMPTYING) : step, rows, emails)
                .ifPresent(it -> it.excused.addAll(trashed.all()));
    }

    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {
        List<MailboxState> tree = at.tree(from);
        Step root = Step.of(at, Kind.MAILBOX_RENAMED, tree.getFirst());
        // A special use goes with its mailbox.
        Optional<SpecialUse> bin =
                root.mailbox().use().isPresent()
                        ? root.from()
                        : DiscardedMail.kindOf(at.before(), to);
        Step whole = root.into(to, bin);
        for (MailboxState it : tree) {
            MailboxName name = it.name().rebase(from, to);
            returns.appeared(at, it.id(), name);
            if (whole.discards()) {
                Step step = Step.of(at, Kind.MAILBOX_RENAMED, it).into(name, bin);
                bursts.add(at, step, it.messages().all(), EmailSet.of(it.messages()));
            } else if (whole.rescues()) {
                returns.arrived(at, Optional.of(it), it.id(), name, EmailSet.of(it.messages()));
            }
        }
        if (!whole.discards()) {
            List<SelectedRows> rows =
                    tree.stream().flatMap(it -> it.messages().all().stream()).toList();
            bursts.add(at, whole, rows, EmailSet.of(rows));
        }
    }

    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        returns.replaced(at, drafts.appended(at, mailbox, messages));
        if (at.entry().origin() instanceof Origin.Login) {
            returns.cameBack(at, crossings.uploaded(at, mailbox, messages));
            List<UploadMove> moves = reuploads.uploaded(at, mailbox, messages);
            returns.replaced(at, UploadMove.originals(moves, Optional.empty()));
            excuseDiscarded(moves);
            return;
        }
        if (at.entry().origin() instanceof Origin.Operator it && it.restoresFolder()) {
            bursts.duplicates()
                    .addAll(
                            EmailSet.with(messages.stream().map(NewMessage::email).toList())
                                    .minus(everDeleted));
        }
        List<EmailId> known =
                messages.stream().map(NewMessage::email).filter(everDeleted::contains).toList();
        if (!known.isEmpty()) {
            EmailSet restored = EmailSet.with(known);
            if (at.entry().origin() instanceof Origin.Operator by && by.restoresFolder()) {
                returns.copied(restored);
            } else {
                returns.arrived(at, Optional.empty(), mailbox.id(), mailbox.name(), restored);
            }
            if (at.entry().origin() instanceof Origin.Operator) {
                bursts.add(at, Step.of(at, Kind.RESTORED, mailbox), List.of(), restored);
            }
        }
    }

    @Override
    public void transferred(PastChange at, Transfer it) {
        if (it.source().id().equals(it.target())) {
            return;
        }
        List<SelectedRows> rows = it.rows();
        if (!uploadedToTrash.isEmpty()) {
            uploadedToTrash.removeAll(EmailSet.of(rows));
        }
        if (!bursts.duplicates().isEmpty()
                && DiscardedMail.kindOf(at.before(), it.targetName()).isEmpty()) {
            bursts.duplicates().removeAll(EmailSet.of(rows)); // the user wants to keep these
        }
        returns.arrived(
                at, Optional.of(it.source()), it.target(), it.targetName(), EmailSet.of(rows));
        if (it.isMove()) {
            moved(at, it.source(), rows, it.target(), it.targetName());
        } else {
            halfMoves.copied(at, it);
        }
    }

    private void moved(
            PastChange at,
            MailboxState source,
            List<SelectedRows> rows,
            MailboxId target,
            MailboxName name) {
        EmailSet emails = EmailSet.of(rows);
        bursts.unmark(at, source, emails);
        crossings.unmarked(source, emails);
        bursts.follow(source.id(), target, emails);
        Step step =
                Step.of(at, Kind.MOVED, source).into(name, DiscardedMail.kindOf(at.before(), name));
        step = step.with(step.key().to(target));
        var rest = new Rest(at, rows, emails);
        if (step.to().equals(Optional.of(SpecialUse.TRASH))) {
            rest.take(step.with(Cause.DRAFT), drafts.among(at, source, rows, emails));
        }
        rest.takeAll(step);
    }

    @Override
    public void flagged(PastChange at, MailboxState mailbox, UidSet uids, FlagChange change) {
        List<SelectedRows> rows = mailbox.messages().select(uids);
        EmailSet emails = EmailSet.of(rows);
        returns.flagged(at, mailbox, change, emails);
        if (change.applyTo(Flags.NONE).contains(Flag.DELETED)) {
            halfMoves.marked(at, mailbox, uids);
            crossings.marked(at, mailbox, rows);
            reuploads.marked(at, mailbox, rows, everDeleted);
            bursts.unmark(at, mailbox, emails);
            emails.removeAll(drafts.among(at, mailbox, rows, emails));
            new Rest(at, rows, emails).takeAll(Step.of(at, Kind.MARKED, mailbox));
            return;
        }
        if (!change.applyTo(Flags.of(Flag.DELETED)).contains(Flag.DELETED)) {
            halfMoves.unmarked(mailbox, uids);
            crossings.unmarked(mailbox, emails);
            bursts.unmark(at, mailbox, emails);
        }
        if (change.isReplacement() || !change.flags().isEmpty()) {
            Step step = Step.of(at, Kind.FLAGGED, mailbox);
            bursts.add(at, step.with(step.key().with(change)), rows, emails);
        }
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        Messages messages = mailbox.messages();
        BiConsumer<HalfMoves.Route, UidSet> move =
                (route, some) ->
                        moved(
                                at,
                                mailbox,
                                messages.select(some),
                                route.target(),
                                route.targetName());
        List<SelectedRows> rows = messages.select(halfMoves.expunged(at, mailbox, uids, move));
        EmailSet emails = EmailSet.of(rows);
        noteDeleted(at, mailbox, emails);
        Step step = Step.of(at, Kind.DELETED, mailbox);
        var rest = new Rest(at, rows, emails);
        rest.take(step.with(Cause.DRAFT), drafts.among(at, mailbox, rows, emails));
        for (Crossings.Move it : crossings.expunged(at, mailbox, rows)) {
            returns.wentAbroad(at, mailbox, it.originals());
            Step abroad = step.with(step.key().to(it.target())).into(it.name(), Optional.empty());
            rest.take(abroad, it.originals()).ifPresent(burst -> burst.copies.addAll(it.copies()));
        }
        List<UploadMove> moves = reuploads.expunged(at, mailbox, rows, everDeleted);
        EmailSet replaced = UploadMove.originals(moves, Optional.empty());
        returns.wentAbroad(at, mailbox, replaced);
        rest.take(step.with(Cause.DRAFT), replaced);
        Returns.Trashed trashed = returns.deleted(at, mailbox, rest.emails);
        rest.take(step.with(Cause.EMPTYING), trashed.recent());
        rest.takeAll(at.isExpiryIn(mailbox) ? step.with(Cause.EXPIRY) : step)
                .ifPresent(it -> it.excused.addAll(trashed.all()));
        excuse(uploadedToTrash.intersect(emails));
        excuseDiscarded(moves);
    }

    /**
     * As after MOVE, mail in Junk is not missing, and mail in Trash is missing once. The deletion
     * keeps its row, so that it can be undone.
     */
    private void excuseDiscarded(List<UploadMove> moves) {
        if (moves.isEmpty()) {
            return;
        }
        excuse(UploadMove.originals(moves, Optional.of(SpecialUse.JUNK)));
        moves.stream()
                .filter(it -> it.to().equals(Optional.of(SpecialUse.TRASH)))
                .forEach(it -> uploadedToTrash.add(it.upload()));
    }

    private void excuse(EmailSet emails) {
        for (Burst it : returns.awaiting(emails)) {
            if (it.step.deletes()) {
                it.excused.addAll(it.open.intersect(emails));
            }
        }
    }

    /** Nobody misses the former version of a draft. */
    @Override
    public void replaced(PastChange at, MailboxState mailbox, Uid uid) {}

    private void noteDeleted(PastChange at, MailboxState mailbox, EmailSet emails) {
        bursts.unmark(at, mailbox, emails);
        everDeleted.addAll(emails);
        crossings.arrivals().deleted(at, emails);
    }

    /** The messages of an entry that no burst has taken yet. */
    private final class Rest {
        private final PastChange at;
        private final List<SelectedRows> rows;
        private final EmailSet emails;

        Rest(PastChange at, List<SelectedRows> rows, EmailSet emails) {
            this.at = at;
            this.rows = rows;
            this.emails = emails;
        }

        @CanIgnoreReturnValue
        Optional<Burst> take(Step step, EmailSet some) {
            EmailSet taken = some.isEmpty() ? some : some.intersect(emails);
            if (taken.isEmpty()) {
                return Optional.empty();
            }
            emails.removeAll(taken);
            return bursts.add(at, step, rows, taken);
        }

        @CanIgnoreReturnValue
        Optional<Burst> takeAll(Step step) {
            return emails.isEmpty() ? Optional.empty() : bursts.add(at, step, rows, emails);
        }
    }
}
