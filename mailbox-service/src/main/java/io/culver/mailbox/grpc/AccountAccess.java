package io.culver.mailbox.grpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.sharing.Guests;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.proto.AttemptCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Opens accounts for calls of their own users, and of others within their rights. Methods that do
 * without it, and read a plain account id, refuse other users.
 */
final class AccountAccess {
    private final AccountOwners owners;
    private final Guests guests;

    AccountAccess(AccountOwners owners, Guests guests) {
        this.owners = owners;
        this.guests = guests;
    }

    /** The account of a method that only its own user may call. */
    AccountOwner own(ByteString accountId) {
        return owners.owner(IdCodec.accountId(accountId));
    }

    /** The account, whoever calls: the caller must check {@link Permissions} itself. */
    AccountOwner withoutCheck(ByteString accountId) {
        return owners.owner(IdCodec.accountUse(accountId).account());
    }

    /** The use of an account, for a change: it may be decided in a later state than is known. */
    AccountUse toChange(ByteString accountId) {
        AccountUse use = IdCodec.accountUse(accountId);
        if (use.actor() instanceof Actor.Owner) {
            return use;
        }
        AccountState outline = owners.owner(use.account()).currentOutline();
        return new AccountUse(
                use.account(),
                guests.in(use.account(), outline, guests.groups().withGroups(use.actor())));
    }

    /** What the user may do in this state of the account. */
    Permissions permissions(ByteString accountId, AccountState state) {
        return permissions(IdCodec.accountUse(accountId), state);
    }

    private Permissions permissions(AccountUse use, AccountState state) {
        return new Permissions(state, actor(use, state));
    }

    /** Looks up the user's groups only if the account is shared with any. */
    Actor actor(AccountUse use, AccountState state) {
        boolean needsGroups =
                use.actor() instanceof Actor.Guest
                        && state.mailboxes().stream().anyMatch(it -> !it.acl().groups().isEmpty());
        Actor actor = needsGroups ? guests.groups().withGroups(use.actor()) : use.actor();
        return guests.in(use.account(), state, actor);
    }

    /**
     * The use of an account, if the user may read this mailbox. For other users, this includes
     * every change of their rights that was acknowledged before the call.
     */
    AccountUse toRead(ByteString accountId, MailboxId mailbox) {
        AccountUse use = IdCodec.accountUse(accountId);
        if (use.actor() instanceof Actor.Guest) {
            var _ = readable(use, mailbox);
        }
        return use;
    }

    /** Those of the mailboxes that the user may read. */
    List<MailboxId> readable(ByteString accountId, List<MailboxId> mailboxes) {
        AccountUse use = IdCodec.accountUse(accountId);
        if (use.actor() instanceof Actor.Owner) {
            return mailboxes;
        }
        AccountState state = owners.owner(use.account()).current();
        Permissions permissions = permissions(use, state);
        return mailboxes.stream()
                .filter(it ->
                        state.mailbox(it)
                                .map(permissions::rightsOn)
                                .filter(rights -> rights.contains(Right.READ))
                                .isPresent())
                .toList();
    }

    /** The rights of the user on a mailbox now; none if it does not exist. */
    Rights rights(ByteString accountId, MailboxId mailbox) {
        AccountUse use = IdCodec.accountUse(accountId);
        if (use.actor() instanceof Actor.Owner) {
            return Rights.ALL;
        }
        AccountState state = owners.owner(use.account()).current();
        return state.mailbox(mailbox).map(permissions(use, state)::rightsOn).orElse(Rights.NONE);
    }

    private MailboxState readable(AccountUse use, MailboxId mailbox) {
        AccountState state = owners.owner(use.account()).current();
        return permissions(use, state).require(mailbox, Right.READ);
    }

    /**
     * Those of the contents that the user may read: for other users, those of messages in this
     * mailbox, which they must name.
     *
     * @param mailbox 0 if the user did not name one
     */
    Predicate<EmailId> readable(ByteString accountId, long mailbox, Collection<EmailId> emails) {
        AccountUse use = IdCodec.accountUse(accountId);
        return switch (use.actor()) {
            case Actor.Owner _ -> _ -> true;
            case Actor.Guest _ ->
                    readable(use, NumberCodec.mailboxId(mailbox))
                                    .messages()
                                    .withContents(Set.copyOf(emails))
                            ::contains;
        };
    }

    /** The account, if the user may read any mailbox of it. */
    AccountOwner toReadAny(ByteString accountId) {
        AccountUse use = IdCodec.accountUse(accountId);
        AccountOwner owner = owners.owner(use.account());
        if (use.actor() instanceof Actor.Guest) {
            permissions(use, owner.current()).requireAnywhere(Right.READ);
        }
        return owner;
    }

    /** Whether the user may learn when the account changes: others, if they may read a mailbox. */
    boolean mayWatch(ByteString accountId) {
        AccountUse use = IdCodec.accountUse(accountId);
        return use.actor() instanceof Actor.Owner
                || permissions(use, owners.owner(use.account()).cached()).hasAnywhere(Right.READ);
    }

    /** Executes a change. {@link Permissions} names the right that it needs. */
    @CanIgnoreReturnValue
    <A extends Answer> A execute(
            ByteString accountId, Message request, Request change, Class<A> kind) {
        AccountUse use = toChange(accountId);
        return owners.owner(use.account())
                .execute(AttemptCodec.decode(request), use.actor(), change, kind);
    }
}
