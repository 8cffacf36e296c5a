package io.culver.mailbox.domain;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.Computing;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxBranch;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.NamespaceNames;
import io.culver.model.Right;
import io.culver.model.Rights;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What somebody may do in an account. Each request names its rights here, and nowhere else. Fails
 * with {@code PERMISSION_DENIED}, or as if the mailbox did not exist if the user may not know of
 * it. RFC 4314 §4, §6
 */
public final class Permissions {
    private static final Rights ANY =
            Rights.of(
                    Right.LOOKUP,
                    Right.READ,
                    Right.INSERT,
                    Right.CREATE,
                    Right.DELETE,
                    Right.ADMINISTER);

    /** One of them is needed for annotations. RFC 5464 §3.3 */
    private static final Rights OF_ANNOTATIONS =
            Rights.of(Right.READ, Right.SEEN, Right.WRITE, Right.INSERT, Right.POST);

    private final AccountState state;
    private final Actor actor;

    public Permissions(AccountState state, Actor actor) {
        this.state = state;
        this.actor = actor;
    }

    public Rights rightsOn(MailboxState mailbox) {
        return mailbox.rightsOf(actor);
    }

    /**
     * What LIST shows: to other users, mailboxes with the right to look them up. Special uses and
     * subscriptions are the owner's.
     */
    public List<ListedMailbox> list() {
        if (actor instanceof Actor.Owner) {
            return state.list();
        }
        return state.mailboxes().stream()
                .map(it -> listed(it, rightsOn(it)))
                .filter(it -> it.rights().contains(Right.LOOKUP))
                .sorted(Comparator.comparing(ListedMailbox::name))
                .toList();
    }

    /** As {@link #list()}, but only what these branches need. */
    public List<ListedMailbox> list(List<MailboxBranch> branches) {
        NavigableSet<MailboxName> names = new TreeSet<>();
        for (MailboxBranch branch : branches) {
            Computing.giveWay();
            branch.top()
                    .filter(it ->
                            isListed(it)
                                    || (actor instanceof Actor.Owner && state.isSubscribed(it)))
                    .ifPresent(names::add);
            Stream<MailboxName> below = state.mailboxesBelow(branch.top()).filter(this::isListed);
            (branch.isWhole() ? below : below.limit(1)).forEach(names::add);
            if (branch.isWhole() && actor instanceof Actor.Owner) {
                state.subscriptionsBelow(branch.top()).forEach(names::add);
            }
            // In some forms of names, the other mailboxes seem to be its children.
            if (branch.top().filter(MailboxName::isInbox).isPresent()) {
                state.mailboxesBelow(Optional.empty())
                        .filter(this::isListedBesideInbox)
                        .findFirst()
                        .ifPresent(names::add);
            }
        }
        return names.stream().map(this::listed).toList();
    }

    private boolean isListedBesideInbox(MailboxName name) {
        return !name.isInbox()
                && (actor instanceof Actor.Guest || !NamespaceNames.contain(name))
                && isListed(name);
    }

    private boolean isListed(MailboxName name) {
        return state.mailbox(name).filter(it -> rightsOn(it).contains(Right.LOOKUP)).isPresent();
    }

    private static ListedMailbox listed(MailboxState mailbox, Rights rights) {
        return new ListedMailbox(
                mailbox.name(), Optional.of(mailbox.id()), Optional.empty(), false, rights);
    }

    /** What LIST shows of a name that the user may look up. */
    ListedMailbox listed(MailboxName name) {
        if (actor instanceof Actor.Owner) {
            return state.listed(name);
        }
        MailboxState mailbox = state.requireMailbox(name);
        return listed(mailbox, rightsOn(mailbox));
    }

    /** The mailbox as the user sees it, if they may read it. */
    public MailboxState read(MailboxName name) {
        return require(name, Right.READ).as(actor);
    }

    /** The mailbox, if the user has all of these rights on it. */
    @CanIgnoreReturnValue
    public MailboxState require(MailboxName name, Right... needed) {
        return require(state.mailbox(name), AccountState::noSuchMailbox, needed);
    }

    /** As {@link #require(MailboxName, Right...)}. */
    public MailboxState require(MailboxId id, Right... needed) {
        return require(state.mailbox(id), AccountState::noSuchMailbox, needed);
    }

    @CanIgnoreReturnValue
    private MailboxState require(
            Optional<MailboxState> mailbox, Supplier<MailException> missing, Right... needed) {
        MailboxState found = mailbox.orElseThrow(missing);
        Rights rights = rightsOn(found);
        if (Arrays.stream(needed).allMatch(rights::contains)) {
            return found;
        }
        throw rights.contains(Right.LOOKUP) ? denied() : missing.get();
    }

    /** Whether the user has this right on any mailbox. */
    public boolean hasAnywhere(Right right) {
        return actor instanceof Actor.Owner
                || state.mailboxes().stream().anyMatch(it -> rightsOn(it).contains(right));
    }

    /** Fails unless the user has this right on any mailbox. */
    public void requireAnywhere(Right right) {
        if (!hasAnywhere(right)) {
            throw denied();
        }
    }

    /** The mailbox, if the user may see their rights on it. RFC 4314 §4 */
    public MailboxState requireAny(MailboxName name) {
        MailboxState mailbox = state.requireMailbox(name);
        if (!rightsOn(mailbox).containsAny(ANY)) {
            throw AccountState.noSuchMailbox();
        }
        return mailbox;
    }

    /** The annotations of a mailbox; to other users, only shared ones. RFC 5464 §3.3 */
    public Annotations annotations(MailboxName name) {
        MailboxState mailbox = require(name, Right.LOOKUP);
        if (!rightsOn(mailbox).containsAny(OF_ANNOTATIONS)) {
            throw denied();
        }
        return visible(mailbox);
    }

    /** The annotations of all mailboxes that the user may read, without empty ones. */
    public Map<MailboxId, Annotations> annotations() {
        Map<MailboxId, Annotations> all = new HashMap<>();
        for (MailboxState mailbox : state.mailboxes()) {
            Rights rights = rightsOn(mailbox);
            if (rights.contains(Right.LOOKUP) && rights.containsAny(OF_ANNOTATIONS)) {
                all.put(mailbox.id(), visible(mailbox));
            }
        }
        all.values().removeIf(Annotations::isEmpty);
        return all;
    }

    private Annotations visible(MailboxState mailbox) {
        return switch (actor) {
            case Actor.Owner _ -> mailbox.allAnnotations();
            case Actor.Guest _ -> mailbox.annotations().shared();
        };
    }

    /** The annotations of the account itself, which are the owner's. */
    public Annotations annotationsOfAccount() {
        return switch (actor) {
            case Actor.Owner _ ->
                    state.annotations()
                            .with(
                                    Map.of(
                                            SkipMark.NAME,
                                            Optional.empty(),
                                            Confirmations.NAME,
                                            Optional.empty()));
            case Actor.Guest _ -> throw denied();
        };
    }

    private static MailException denied() {
        return new MailException(MailError.PERMISSION_DENIED, "Permission denied");
    }

    /** Checks a request for a change. {@link MessageDecisions} ignores flags without a right. */
    void check(Request request) {
        if (actor instanceof Actor.Owner) {
            return;
        }
        switch (request) {
            case Request.CreateMailbox it -> {
                requireOnParent(it.name());
                if (it.use().isPresent()) {
                    throw denied(); // special uses are the owner's
                }
            }
            case Request.DeleteMailbox it -> require(it.name(), Right.DELETE);
            case Request.RenameMailbox it -> {
                require(it.from(), Right.DELETE);
                requireOnParent(it.to());
                requireBelow(it.from());
                if (it.from().isInbox()) {
                    throw denied(); // its messages would get the rights of another mailbox
                }
            }
            case Request.AppendMessages it -> requireTarget(it.mailbox());
            case Request.ReplaceMessage it -> {
                require(it.mailbox(), Right.READ, Right.DELETE_MESSAGES, Right.EXPUNGE);
                requireTarget(it.target());
            }
            case Request.StoreFlags it -> {
                MailboxState mailbox = require(it.mailbox(), Right.READ);
                requireSome(rightsOn(mailbox), it.change());
            }
            case Request.RestoreSeen _ -> {} // Culver itself makes it for the user
            case Request.Planned _ -> {} // each of its requests is checked
            case Request.RemoveMessages it ->
                    require(it.mailbox(), Right.READ, Right.DELETE_MESSAGES, Right.EXPUNGE);
            case Request.Expunge it -> require(it.mailbox(), Right.READ, Right.EXPUNGE);
            case Request.CopyMessages it -> {
                require(it.mailbox(), Right.READ);
                requireTarget(it.target());
            }
            case Request.MoveMessages it -> {
                // RFC 6851 §4.2
                require(it.mailbox(), Right.READ, Right.DELETE_MESSAGES, Right.EXPUNGE);
                requireTarget(it.target());
            }
            case Request.SetAcl it -> require(it.mailbox(), Right.ADMINISTER);
            case Request.SetMetadata it -> checkMetadata(it);
            case Request.Subscribe _,
                    Request.Unsubscribe _,
                    Request.RememberIds _,
                    Request.RestoreMessages _,
                    Request.RemoveCopies _,
                    Request.RemoveForwarded _,
                    Request.ExpireMessages _,
                    Request.RenewUidValidity _,
                    Request.ReserveEmailIds _,
                    Request.SetQuota _ ->
                    throw denied();
        }
    }

    private void checkMetadata(Request.SetMetadata it) {
        MailboxName mailbox = it.mailbox().orElseThrow(Permissions::denied);
        require(mailbox, Right.LOOKUP, Right.WRITE);
        if (it.values().containsKey(AnnotationName.SHARED_SEEN)) {
            require(mailbox, Right.ADMINISTER);
        }
        if (!it.values().keySet().stream().allMatch(AnnotationName::isShared)) {
            throw denied();
        }
    }

    /** Fails with {@code NO_SUCH_TARGET} unless the user may add messages to this mailbox. */
    public void requireTarget(MailboxName name) {
        require(state.mailbox(name), MessageDecisions::noSuchTarget, Right.INSERT);
    }

    /**
     * The mailboxes below a renamed one move along. A filter would create them again, with the
     * rights of their parent, so their next mail would be open to whoever has moved them.
     */
    private void requireBelow(MailboxName top) {
        for (MailboxName name : state.namesBelow(top)) {
            Rights rights = rightsOn(state.requireMailbox(name));
            if (!rights.contains(Right.LOOKUP) || !rights.contains(Right.DELETE)) {
                throw denied();
            }
        }
    }

    /** Checks the nearest mailbox above a new one. RFC 4314 §4 */
    private void requireOnParent(MailboxName name) {
        Optional<MailboxName> parent = name.parent();
        while (parent.isPresent() && state.mailbox(parent.get()).isEmpty()) {
            parent = parent.get().parent();
        }
        require(parent.flatMap(state::mailbox), Permissions::denied, Right.CREATE);
    }

    /** STORE succeeds if the user may change one of the flags. RFC 4314 §4 */
    private static void requireSome(Rights rights, FlagChange change) {
        Flags flags = change.flags();
        boolean isAllowed =
                change.isReplacement()
                        ? rights.canChangeFlags()
                        : flags.isEmpty() || !rights.changeable(flags).isEmpty();
        if (!isAllowed) {
            throw denied();
        }
    }
}
