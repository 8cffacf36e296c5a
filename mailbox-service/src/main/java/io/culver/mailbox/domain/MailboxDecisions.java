package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.model.SpecialUseNames;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides requests for mailboxes and subscriptions. Refuses by throwing {@link MailException}. */
final class MailboxDecisions {
    private final AccountState state;
    private final Instant time;
    private final QuotaCheck quota;

    MailboxDecisions(AccountState state, Instant time, QuotaCheck quota) {
        this.state = state;
        this.time = time;
        this.quota = quota;
    }

    Decision create(Request.CreateMailbox request) {
        requireFree(request.name());
        request.use().ifPresent(this::requireFree);
        request.use().ifPresent(use -> TrashedUses.checkUse(state, request.name(), use));
        return new Decision.Write(
                new Change.MailboxesCreated(
                        missing(request.name(), request.use().or(() -> vacantUse(request)))));
    }

    private Optional<SpecialUse> vacantUse(Request.CreateMailbox request) {
        return SpecialUseNames.use(request.name().value())
                .filter(use -> request.takesVacantUse() && !isTaken(use));
    }

    private boolean isTaken(SpecialUse use) {
        return state.mailboxes().stream().anyMatch(it -> it.use().equals(Optional.of(use)));
    }

    /** Allows each special use once: clients could not choose between two. RFC 6154 §3 */
    private void requireFree(SpecialUse use) {
        if (isTaken(use)) {
            throw new MailException(MailError.USE_REFUSED, "Another mailbox has this use");
        }
    }

    private void requireFree(MailboxName name) {
        if (state.mailbox(name).isPresent()) {
            throw new MailException(MailError.ALREADY_EXISTS, "Mailbox exists already");
        }
    }

    Decision delete(Request.DeleteMailbox request) {
        if (request.name().isInbox()) {
            throw new MailException(MailError.CANNOT, "INBOX cannot be deleted");
        }
        MailboxState mailbox = state.requireMailbox(request.name());
        if (!state.namesBelow(request.name()).isEmpty()) {
            throw new MailException(MailError.HAS_CHILDREN, "The mailbox has children");
        }
        return new Decision.Write(
                new Change.MailboxDeleted(mailbox.id(), Optional.of(mailbox.name())));
    }

    Decision rename(Request.RenameMailbox request) {
        MailboxState mailbox = state.requireMailbox(request.from());
        requireFree(request.to());
        if (request.from().isInbox()) {
            return emptyInbox(mailbox, request.to());
        }
        if (request.to().isBelow(request.from())) {
            throw new MailException(MailError.CANNOT, "A mailbox cannot be moved below itself");
        }
        TrashedUses.checkRename(state, request.from(), request.to());
        state.namesBelow(request.from()).forEach(it -> requireFits(it, request));
        List<NewMailbox> parents =
                request.to().parent().map(it -> missing(it, Optional.empty())).orElse(List.of());
        return new Decision.Write(
                new Change.MailboxesRenamed(request.from(), request.to(), parents));
    }

    private static void requireFits(MailboxName below, Request.RenameMailbox request) {
        try {
            var _ = below.rebase(request.from(), request.to());
        } catch (IllegalArgumentException tooLong) {
            throw MailboxLimit.MAILBOX_NAME.refusal();
        }
    }

    /**
     * Renaming INBOX moves its messages to a new mailbox; INBOX itself and the mailboxes below it
     * stay. RFC 9051 §6.3.6. Annotations are copied. RFC 5464 §4.1
     */
    private Decision emptyInbox(MailboxState inbox, MailboxName to) {
        MetadataDecisions.requireRoom(state, inbox.annotations().octets());
        UidSet uids = inbox.messages().uids();
        return new Decision.Write(
                new Change.InboxEmptied(inbox.id(), uids, missing(to, Optional.empty())));
    }

    /** The mailbox and its parents, as far as they do not exist, parents first. */
    private List<NewMailbox> missing(MailboxName name, Optional<SpecialUse> use) {
        List<MailboxName> names = new ArrayList<>();
        Optional<MailboxName> next = Optional.of(name);
        while (next.isPresent() && state.mailbox(next.get()).isEmpty()) {
            names.addFirst(next.get());
            next = next.get().parent();
        }
        if (state.mailboxCount() + names.size() > MailboxLimits.MAILBOXES) {
            throw MailboxLimit.MAILBOXES.refusal();
        }
        quota.requireMailboxes(names.size());
        Optional<MailboxState> above = next.flatMap(state::mailbox);
        long inherited = above.map(it -> it.acl().entries().size()).orElse(0);
        AclDecisions.requireRoom(state, inherited * names.size());
        boolean hasOwnSeen = above.flatMap(MailboxState::ownSeen).isPresent();
        if (hasOwnSeen) {
            MetadataDecisions.requireRoom(state, Annotations.OWN_SEEN.octets() * names.size());
        }
        List<NewMailbox> created = new ArrayList<>();
        for (MailboxName it : names) {
            Optional<SpecialUse> itsUse = it.equals(name) ? use : Optional.empty();
            created.add(begin(it, itsUse, hasOwnSeen, created.size()));
        }
        return created;
    }

    private NewMailbox begin(
            MailboxName name, Optional<SpecialUse> use, boolean hasOwnSeen, int createdBefore) {
        return new NewMailbox(
                new MailboxId(state.counters().nextMailbox() + createdBefore),
                name,
                nextUidValidity(createdBefore),
                use,
                hasOwnSeen);
    }

    /**
     * Ids and UIDVALIDITY always ascend, so that a mailbox is never mistaken for an older one of
     * the same name. See also {@link NewLife}.
     */
    private UidValidity nextUidValidity(int createdBefore) {
        long validity =
                Math.max(time.getEpochSecond(), state.counters().lastUidValidity() + 1)
                        + createdBefore;
        if (validity > Uid.MAX) {
            throw MailboxLimit.UID_VALIDITIES.refusal();
        }
        return new UidValidity(validity);
    }

    Decision renewUidValidity() {
        Set<MailboxId> all =
                state.mailboxes().stream().map(MailboxState::id).collect(Collectors.toSet());
        return new Decision.Write(new Change.UidValidityRenewed(nextUidValidity(0), all));
    }

    Decision subscribe(Request.Subscribe request) {
        if (state.isSubscribed(request.name())) {
            return new Decision.Nothing(new Answer.Done(state.seq()));
        }
        if (state.subscriptions().size() >= MailboxLimits.SUBSCRIPTIONS) {
            throw MailboxLimit.SUBSCRIPTIONS.refusal();
        }
        return new Decision.Write(new Change.Subscribed(request.name()));
    }

    Decision unsubscribe(Request.Unsubscribe request) {
        return state.isSubscribed(request.name())
                ? new Decision.Write(new Change.Unsubscribed(request.name()))
                : new Decision.Nothing(new Answer.Done(state.seq()));
    }
}
