package io.culver.mailbox.email;

import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AccountUse;
import io.culver.model.Attempt;
import io.culver.model.EmailId;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import io.culver.model.email.EmailPatch;
import io.culver.model.email.EmailRow;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.SetError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Changes and destroys emails, with one entry for all that need the same. If an entry is refused,
 * the emails are halved until the cause is alone. RFC 8621 §4.6
 */
public final class EmailPatches extends EmailPlan {
    private final List<EmailPatch> patches;

    /** Those that did not fit into the commit. */
    private final List<EmailPatch> left = new ArrayList<>();

    private record Copy(MailboxState mailbox, Uid uid, Flags flags) {}

    /**
     * A request without its UIDs. Sources of copies leave afterwards, so the kinds have this order.
     */
    private sealed interface Edit {
        List<Class<? extends Edit>> ORDER =
                List.of(Store.class, CopyTo.class, MoveTo.class, Remove.class);

        record Store(MailboxId mailbox, FlagChange change) implements Edit {}

        record CopyTo(MailboxId mailbox, MailboxName target) implements Edit {}

        record MoveTo(MailboxId mailbox, MailboxName target) implements Edit {}

        record Remove(MailboxId mailbox, UidValidity validity) implements Edit {}

        default Request of(UidSet uids) {
            return switch (this) {
                case Store it -> new Request.StoreFlags(it.mailbox, uids, it.change);
                case CopyTo it -> new Request.CopyMessages(it.mailbox, uids, it.target);
                case MoveTo it -> new Request.MoveMessages(it.mailbox, uids, it.target);
                case Remove it -> new Request.RemoveMessages(it.mailbox, it.validity, uids);
            };
        }
    }

    private record Needed(Edit edit, Uid uid) {}

    private record Work(EmailPatch patch, List<Needed> edits) {}

    /** Each email may be named once. */
    public EmailPatches(Known known, List<EmailPatch> patches) {
        super(known, ObjectChanges.Type.EMAIL);
        this.patches = patches;
    }

    @Override
    public Result commit(AccountOwner owner, AccountUse use, Attempt attempt) {
        Result first = super.commit(owner, use, attempt);
        if (left.isEmpty() || first.refused().containsKey(Result.WHOLE)) {
            return first;
        }
        try {
            var op =
                    new OpId(
                            UUID.nameUUIDFromBytes(
                                    attempt.op().toString().getBytes(StandardCharsets.US_ASCII)));
            Result rest =
                    new EmailPatches(new Known(first.state().toString(), false), left)
                            .commit(owner, use, Attempt.first(op));
            rest.refused().putAll(first.refused());
            return new Result(
                    rest.oldState().equals(first.state().toString()) ? first.oldState() : "",
                    rest.state(),
                    rest.seq(),
                    rest.refused(),
                    true);
        } catch (MailException _) {
            throw new MailException(
                    MailError.OUTCOME_UNKNOWN, "Only some emails may have been changed");
        }
    }

    @Override
    Map<Long, SetError> decide(OpenCommit commit, EmailView view) {
        left.clear();
        Map<EmailId, List<Copy>> copies = copies(view);
        Map<Long, SetError> refused = new HashMap<>();
        List<Work> all = new ArrayList<>();
        for (EmailPatch it : patches) {
            List<Copy> own = copies.getOrDefault(it.id(), List.of());
            try {
                if (own.isEmpty() && commit.earlier().isEmpty()) {
                    throw SetError.notFound();
                }
                if (own.isEmpty() && !it.destroys()) {
                    throw new MailException(
                            MailError.OUTCOME_UNKNOWN, "An email is gone since the first attempt");
                }
                all.add(new Work(it, it.destroys() ? removals(own) : edits(view, it, own)));
            } catch (SetError error) {
                refused.put(it.id().value(), error);
            }
        }
        add(commit, view.account().seq(), all, refused);
        return refused;
    }

    private Map<EmailId, List<Copy>> copies(EmailView view) {
        IdSet ids = IdSet.of(patches.stream().mapToLong(it -> it.id().value()));
        Map<EmailId, List<Copy>> copies = new HashMap<>();
        for (MailboxState mailbox : view.readable().values()) {
            for (SelectedRows some : EmailView.copies(mailbox, it -> it.withEmails(ids))) {
                Segment it = some.segment();
                some.rows().stream()
                        .forEach(row ->
                                copies.computeIfAbsent(it.email(row), _ -> new ArrayList<>(1))
                                        .add(new Copy(mailbox, it.uid(row), it.flags().get(row))));
            }
        }
        return copies;
    }

    private void add(OpenCommit commit, ModSeq base, List<Work> some, Map<Long, SetError> refused) {
        if (!left.isEmpty()) {
            some.forEach(it -> left.add(it.patch));
            return;
        }
        Map<Edit, UidSet.Builder> grouped = new LinkedHashMap<>();
        some.forEach(work ->
                work.edits.forEach(
                        it -> grouped.computeIfAbsent(it.edit, _ -> UidSet.builder()).add(it.uid)));
        try {
            atomically(
                    commit,
                    () ->
                            grouped.entrySet().stream()
                                    .sorted(
                                            Comparator.comparingInt(it ->
                                                    Edit.ORDER.indexOf(it.getKey().getClass())))
                                    .forEach(it ->
                                            commit.add(it.getKey().of(it.getValue().build()))));
        } catch (SetError | OpenCommit.Full failure) {
            if (some.size() > 1) {
                add(commit, base, some.subList(0, some.size() / 2), refused);
                add(commit, base, some.subList(some.size() / 2, some.size()), refused);
            } else if (failure instanceof OpenCommit.Full && commit.state().seq().isAfter(base)) {
                left.add(some.getFirst().patch);
            } else {
                refused.put(
                        some.getFirst().patch.id().value(),
                        failure instanceof SetError it ? it : tooManyMailboxes());
            }
        }
    }

    private static List<Needed> removals(List<Copy> copies) {
        return copies.stream()
                .map(it ->
                        new Needed(
                                new Edit.Remove(it.mailbox.id(), it.mailbox.uidValidity()), it.uid))
                .toList();
    }

    /**
     * Leaving one mailbox for another is a move, which needs no quota, and keeps what each user has
     * seen.
     */
    private static List<Needed> edits(EmailView view, EmailPatch patch, List<Copy> copies) {
        Set<MailboxId> before =
                copies.stream().map(it -> it.mailbox.id()).collect(Collectors.toSet());
        Set<MailboxId> after = patch.mailboxes().applyTo(before);
        boolean stays = after.equals(before);
        Flags wanted = Flags.copyOf(patch.keywords().applyTo(keywords(copies).toList()));
        List<Copy> kept = new ArrayList<>();
        List<Copy> leaving = new ArrayList<>();
        List<Needed> edits = new ArrayList<>();
        copies.forEach(it -> (after.contains(it.mailbox.id()) ? kept : leaving).add(it));
        for (MailboxState target : stays ? List.<MailboxState>of() : targets(view, after, before)) {
            if (leaving.isEmpty()) {
                edits.add(
                        new Needed(
                                new Edit.CopyTo(kept.getFirst().mailbox.id(), target.name()),
                                kept.getFirst().uid));
            } else {
                Copy moved = leaving.removeLast();
                kept.add(moved);
                edits.add(
                        new Needed(new Edit.MoveTo(moved.mailbox.id(), target.name()), moved.uid));
            }
        }
        edits.addAll(removals(leaving));
        // A copy that leaves may be the only one with a keyword.
        UnaryOperator<Flags> named =
                flags ->
                        Flags.copyOf(
                                flags.stream()
                                        .filter(it -> !stays || patch.keywords().concerns(it))
                                        .toList());
        for (Copy it : kept) {
            for (FlagChange change :
                    List.of(
                            new FlagChange.Add(named.apply(wanted.minus(it.flags))),
                            new FlagChange.Remove(named.apply(it.flags.minus(wanted))))) {
                if (!change.flags().isEmpty()) {
                    requireChangeable(view, it.mailbox, change.flags());
                    edits.add(new Needed(new Edit.Store(it.mailbox.id(), change), it.uid));
                }
            }
        }
        return edits;
    }

    private static Flags keywords(List<Copy> copies) {
        return copies.stream().map(Copy::flags).reduce(EmailRow::merged).orElseThrow();
    }
}
