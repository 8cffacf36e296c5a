package io.culver.mailbox.domain;

import io.culver.mailbox.limits.ExpiryLimits;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.SharingLimits;
import io.culver.model.Actor;
import io.culver.model.CopyResult;
import io.culver.model.ExpungeResult;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Rights;
import io.culver.model.SpecialUse;
import io.culver.model.StoreResult;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides requests for messages. Refuses by throwing {@link MailException}. */
final class MessageDecisions {
    private final AccountState state;
    private final RecentChanges history;
    private final QuotaCheck quota;
    private final Actor actor;

    MessageDecisions(AccountState state, RecentChanges history, QuotaCheck quota, Actor actor) {

        this.state = state;
        this.history = history;
        this.quota = quota;
        this.actor = actor;
    }

    Decision append(Request.AppendMessages request) {
        Change.MessagesAppended change = appended(request);
        int count = request.messages().size();
        long octets = request.messages().stream().mapToLong(it -> it.size().octets()).sum();
        boolean hasRoom =
                switch (request.kind()) {
                    case ORDINARY ->
                            quota.hasRoom(count, octets, 1)
                                    || (quota.hasRoom(count, octets, 2)
                                            && deletesByUpload(request));
                    case BEYOND_QUOTA -> quota.hasRoom(count, octets, 2);
                    case FORWARDED -> true;
                };
        if (!hasRoom) {
            throw MailboxLimit.QUOTA.refusal();
        }
        return new Decision.Write(change);
    }

    /** Programs that delete in this way could otherwise make no room. Visits all messages. */
    private boolean deletesByUpload(Request.AppendMessages request) {
        if (!(actor instanceof Actor.Owner)
                || request.messages().size() > 1
                || !DiscardedMail.isInTrash(state, request.mailbox())) {
            return false;
        }
        List<TwinKey> originals = TwinKey.ofOriginals(request.messages().getFirst());
        return state.mailboxes().stream()
                .filter(it -> !DiscardedMail.isInTrash(state, it.name()))
                .flatMap(it -> NewMessage.stream(it.messages().all()))
                .map(TwinKey::of)
                .anyMatch(originals::contains);
    }

    Decision restore(Request.RestoreMessages request) {
        Function<NewMessage, Record> key =
                request.scope() == Request.RestoreMessages.Scope.LIKE_IN_MAILBOX
                        ? NewMessage::likeness
                        : NewMessage::email;
        Set<Record> missing = new HashSet<>();
        request.messages().forEach(it -> missing.add(key.apply(it)));
        Collection<MailboxState> mailboxes =
                switch (request.scope()) {
                    case MAILBOX, LIKE_IN_MAILBOX -> List.of(requireTarget(request.mailbox()));
                    case ACCOUNT -> state.mailboxes();
                };
        for (MailboxState mailbox : mailboxes) {
            NewMessage.stream(mailbox.messages().select(Messages.ALL, request.planned()))
                    .map(key)
                    .forEach(missing::remove);
        }
        List<NewMessage> rest =
                request.messages().stream().filter(it -> missing.contains(key.apply(it))).toList();
        return rest.isEmpty()
                ? new Decision.Nothing(new Answer.Done(state.seq()))
                : append(
                        new Request.AppendMessages(
                                request.mailbox(), fitting(request.mailbox(), rest)));
    }

    /** Lost mail comes back without the keywords for which there is no room any more. */
    private List<NewMessage> fitting(MailboxName name, List<NewMessage> messages) {
        MailboxState mailbox = requireTarget(name);
        List<Flag> flags = messages.stream().flatMap(it -> it.flags().stream()).distinct().toList();
        if (mailbox.keywords().fit(flags)) {
            return messages;
        }
        Keywords kept = mailbox.keywords().usedBy(mailbox.messages());
        List<Flag> excess = new ArrayList<>();
        for (Flag it : flags) {
            if (kept.fit(List.of(it))) {
                kept = kept.plus(Stream.of(it));
            } else {
                excess.add(it);
            }
        }
        Flags dropped = Flags.copyOf(excess);
        return messages.stream().map(it -> it.withFlags(it.flags().minus(dropped))).toList();
    }

    Decision replace(Request.ReplaceMessage request) {
        NewMessage replacement = request.replacement();
        var appended = appended(new Request.AppendMessages(request.target(), List.of(replacement)));
        MailboxState mailbox = state.requireMailbox(request.mailbox());
        List<SelectedRows> replaced = mailbox.messages().select(UidSet.of(request.uid()));
        if (replaced.isEmpty()) {
            throw new MailException(MailError.NO_SUCH_MESSAGE, "The message was expunged");
        }
        // Only the difference in size counts: RFC 8508 §3.4
        quota.requireMessages(0, replacement.size().octets() - replaced.getFirst().octets());
        return new Decision.Write(
                new Change.MessageReplaced(mailbox.id(), request.uid(), appended));
    }

    private Change.MessagesAppended appended(Request.AppendMessages request) {
        MailboxState mailbox = requireTarget(request.mailbox());
        if (request.messages().isEmpty()) {
            throw new MailException(MailError.INVALID, "No message to append");
        }
        long next = state.counters().nextEmail();
        if (request.messages().stream().anyMatch(it -> it.email().value() >= next)) {
            throw new MailException(MailError.INVALID, "An email id was not reserved");
        }
        if (request.messages().stream().anyMatch(it -> state.lives().skip(it.email()))) {
            throw new MailException(
                    MailError.UNAVAILABLE, "The account was restored meanwhile; try again");
        }
        requireUids(mailbox, request.messages().size());
        Rights rights = mailbox.rightsOf(actor);
        List<NewMessage> spelled =
                request.messages().stream()
                        .map(it ->
                                it.withFlags(
                                        mailbox.keywords().spell(rights.changeable(it.flags()))))
                        .toList();
        requireKeywords(mailbox, spelled.stream().flatMap(it -> it.flags().stream()));
        return new Change.MessagesAppended(
                mailbox.id(),
                mailbox.uidValidity(),
                state.nextUid(mailbox),
                spelled,
                request.kind() == Request.AppendMessages.Kind.FORWARDED);
    }

    Decision store(Request.StoreFlags request) {
        MailboxState mailbox = state.requireMailbox(request.mailbox());
        FlagChange change = permitted(mailbox, request.change());
        if (actor instanceof Actor.Guest) {
            requireRoomForSeen(mailbox);
        }
        List<SelectedRows> rows = mailbox.as(actor).messages().select(request.uids());
        UidSet refused =
                request.unchangedSince()
                        .map(since ->
                                new UnchangedSinceCheck(since, change, mailbox, history, actor))
                        .map(condition -> condition.refused(rows))
                        .orElse(UidSet.EMPTY);
        UidSet.Builder changed = UidSet.builder();
        for (SelectedRows it : rows) {
            changed.addAll(it.segment().uids(it.segment().changing(it.rows(), change)));
        }
        UidSet uids = changed.build().minus(refused);
        if (uids.isEmpty()) {
            return new Decision.Nothing(
                    new Answer.Stored(new StoreResult(state.seq(), uids, refused)));
        }
        if (!(change instanceof FlagChange.Remove)) {
            requireKeywords(mailbox, change.flags().stream());
        }
        return new Decision.Write(new Change.FlagsChanged(mailbox.id(), uids, change, refused));
    }

    Decision restoreSeen(Request.RestoreSeen request) {
        MailboxState mailbox = state.requireMailbox(request.mailbox());
        requireRoomForSeen(mailbox);
        Flags seen = Flags.of(Flag.SEEN);
        FlagChange change =
                request.isSeen() ? new FlagChange.Add(seen) : new FlagChange.Remove(seen);
        return new Decision.Write(
                new Change.FlagsChanged(mailbox.id(), request.uids(), change, UidSet.EMPTY));
    }

    /** The change as far as the user may make it, with keywords as they are spelled already. */
    private FlagChange permitted(MailboxState mailbox, FlagChange change) {
        Rights rights = mailbox.rightsOf(actor);
        Flags flags = mailbox.keywords().spell(rights.changeable(change.flags()));
        return switch (change) {
            case FlagChange.Replace _ ->
                    rights.missingForFlags().isEmpty()
                            ? new FlagChange.Replace(flags)
                            : new FlagChange.ReplacePermitted(flags, rights);
            case FlagChange.ReplacePermitted _ -> new FlagChange.ReplacePermitted(flags, rights);
            case FlagChange.Add _ -> new FlagChange.Add(flags);
            case FlagChange.Remove _ -> new FlagChange.Remove(flags);
        };
    }

    Decision expunge(Request.Expunge request) {
        MailboxState mailbox = state.requireMailbox(request.mailbox());
        UidSet.Builder deleted = UidSet.builder();
        for (SelectedRows it : mailbox.messages().select(request.uids())) {
            BitSet rows = it.segment().flags().rowsWhere(flags -> flags.contains(Flag.DELETED));
            rows.and(it.rows());
            deleted.addAll(it.segment().uids(rows));
        }
        return expunged(mailbox.id(), deleted.build());
    }

    Decision remove(Request.RemoveMessages request) {
        MailboxState mailbox = state.requireMailbox(request.mailbox());
        if (!mailbox.uidValidity().equals(request.validity())) {
            throw new MailException(MailError.CANNOT, "The mailbox was reset");
        }
        return expunged(mailbox.id(), Messages.uidsOf(mailbox.messages().select(request.uids())));
    }

    Decision removeCopies(Request.RemoveCopies request) {
        MailboxState mailbox = state.requireMailbox(request.mailbox());
        return expunged(mailbox.id(), SpareCopies.among(state, mailbox, request.uids()));
    }

    Decision removeForwarded(Request.RemoveForwarded request) {
        return new Decision.Write(
                new Change.MessagesExpunged(request.mailbox(), request.uids(), false, true));
    }

    Decision expire(Request.ExpireMessages request) {
        UidSet.Builder expired = UidSet.builder();
        state.mailbox(request.mailbox()).stream()
                .filter(it ->
                        DiscardedMail.declaredKindOf(state, it.name())
                                .equals(Optional.of(request.kind())))
                .flatMap(it -> it.messages().segments().stream())
                .flatMap(it ->
                        IntStream.range(0, it.count())
                                .filter(row -> it.saved(row).isBefore(request.savedBefore()))
                                .mapToObj(it::uid))
                .limit(ExpiryLimits.MESSAGES_AT_ONCE)
                .forEach(expired::add);
        return expunged(request.mailbox(), expired.build(), true);
    }

    private Decision expunged(MailboxId mailbox, UidSet uids) {
        return expunged(mailbox, uids, false);
    }

    private Decision expunged(MailboxId mailbox, UidSet uids, boolean isExpiry) {
        return uids.isEmpty()
                ? new Decision.Nothing(new Answer.Expunged(new ExpungeResult(state.seq(), uids)))
                : new Decision.Write(new Change.MessagesExpunged(mailbox, uids, isExpiry));
    }

    Decision copy(Request.CopyMessages request) {
        MailboxState source = state.requireMailbox(request.mailbox());
        MailboxState target = requireTarget(request.target());
        List<SelectedRows> rows = source.messages().select(request.uids());
        if (rows.isEmpty()) {
            return nothingCopied(target);
        }
        UidSet uids = requireRoom(target, rows);
        long octets = rows.stream().mapToLong(SelectedRows::octets).sum();
        if (DiscardedMail.roleOf(target).equals(Optional.of(SpecialUse.TRASH))
                && !source.id().equals(target.id())) {
            quota.requireCopiesInTrash(uids.size(), octets);
        } else {
            quota.requireMessages(uids.size(), octets);
        }
        return new Decision.Write(
                new Change.MessagesCopied(
                        source.id(),
                        uids,
                        target.id(),
                        target.uidValidity(),
                        state.nextUid(target),
                        missing(target)));
    }

    Decision move(Request.MoveMessages request) {
        MailboxState source = state.requireMailbox(request.mailbox());
        MailboxState target = requireTarget(request.target());
        List<SelectedRows> rows = source.messages().select(request.uids());
        if (rows.isEmpty()) {
            return nothingCopied(target);
        }
        UidSet uids = requireRoom(target, rows);
        return new Decision.Write(
                new Change.MessagesMoved(
                        source.id(),
                        uids,
                        target.id(),
                        target.uidValidity(),
                        state.nextUid(target),
                        missing(target)));
    }

    private Decision nothingCopied(MailboxState target) {
        return new Decision.Nothing(
                new Answer.Copied(
                        target.id(),
                        new CopyResult(
                                state.seq(), target.uidValidity(), UidSet.EMPTY, UidSet.EMPTY)));
    }

    private UidSet requireRoom(MailboxState target, List<SelectedRows> rows) {
        UidSet uids = Messages.uidsOf(rows);
        requireUids(target, uids.size());
        requireKeywords(target, MailboxState.flagsOf(rows));
        return uids;
    }

    private MailboxState requireTarget(MailboxName name) {
        MailboxState target = state.mailbox(name).orElseThrow(MessageDecisions::noSuchTarget);
        requireRoomForSeen(target);
        return target;
    }

    private static void requireRoomForSeen(MailboxState mailbox) {
        if (mailbox.ownSeen().filter(it -> it.ranges() > SharingLimits.SEEN_RANGES).isPresent()) {
            throw MailboxLimit.SEEN_RANGES.refusal();
        }
    }

    static MailException noSuchTarget() {
        return new MailException(MailError.NO_SUCH_TARGET, "No such target mailbox");
    }

    /** The rights without which flags are not copied. RFC 4314 §4 */
    private Rights missing(MailboxState target) {
        return target.rightsOf(actor).missingForFlags();
    }

    /** Refuses if UIDs run out. UIDNEXT must remain a valid UID, too. */
    private void requireUids(MailboxState mailbox, long count) {
        if (state.nextUid(mailbox).value() + count > Uid.MAX) {
            throw MailboxLimit.UIDS.refusal();
        }
    }

    private void requireKeywords(MailboxState mailbox, Stream<Flag> flags) {
        List<Flag> added = flags.distinct().toList();
        Keywords known = mailbox.keywords();
        if (!known.fit(added) && !known.usedBy(mailbox.messages()).fit(added)) {
            throw MailboxLimit.KEYWORDS.refusal();
        }
    }
}
