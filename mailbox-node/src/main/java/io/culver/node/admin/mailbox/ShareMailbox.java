package io.culver.node.admin.mailbox;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.standing.AccountPause;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.RightsChange;
import io.culver.model.Secret;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/**
 * Fails with {@code NO_SUCH_MAILBOX}, {@code NO_SUCH_ACCOUNT} or {@code LIMIT}; {@code CANNOT} for
 * the owner. Users do not learn whether a name has an account.
 */
@Description(
        name = "mailbox share",
        audit = "set-acl",
        right = Right.ACCOUNTS,
        users = true,
        byLink = true,
        text = "Lets another user, a group or everybody use mailboxes.")
public record ShareMailbox(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "MAILBOX", text = "Existing mailboxes.", repeats = true)
                MailboxName mailbox,
        @Argument(
                        option = "--with",
                        label = "USER",
                        text = "A login name, $ and the name of a group, or anyone.")
                Grantee with,
        @Argument(
                        option = "--rights",
                        label = "RIGHTS",
                        text =
                                "Letters of RFC 4314, such as lrs to read, or lrswite to"
                                        + " write, too. They replace those that the user has;"
                                        + " \"\" takes all.")
                RightLetters rights,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<MailboxTopic, ShareMailbox.Changed> {

    /**
     * The rights are stored.
     *
     * @param warning present if the user keeps access that the change seems to take away
     */
    public record Changed(Optional<String> warning) {}

    /** Takes all rights away. */
    public static ShareMailbox removal(LoginName account, MailboxName mailbox, Grantee with) {
        return new ShareMailbox(account, mailbox, with, new RightLetters(""), Optional.empty());
    }

    @Override
    public Changed run(Call<MailboxTopic> on) {
        var mailboxes = new Mailboxes(on, account);
        AccountState state = mailboxes.current();
        state.requireMailbox(mailbox);
        AclIdentifiers identifiers = on.topic().identifiers();
        AclIdentifier identifier = identifiers.find(mailboxes.account(), with.name());
        if (!rights.rights().isEmpty()) {
            if (Grantee.isChosenByAdministrator(on.caller())) {
                requireExisting(identifier);
            } else {
                requireAllowedToUsers(identifier, identifiers.groups(), mailboxes.account());
            }
        }
        // Fewer negative rights are more access.
        boolean needsProof =
                with.isNegative() ? on.caller().isByLink() : !rights.rights().isEmpty();
        if (needsProof) {
            on.topic()
                    .ownPassword()
                    .require(on.caller(), on.accounts().names().entry(account), presentPassword);
        }
        var request =
                new Request.SetAcl(
                        mailbox,
                        identifier,
                        with.isNegative(),
                        new RightsChange.Replace(rights.rights()));
        AccountOwner owner = on.topic().owners().owner(mailboxes.account());
        Optional<AccountPause> pause = pauseForAdministrator(on, mailboxes.account());
        identifiers.change(
                request,
                owner,
                account,
                state,
                pause.isPresent()
                        ? _ -> giveConfirmed(owner, request, pause.get())
                        : mailboxes::change);
        AccountState after = owner.cached();
        return new Changed(
                identifiers.leftBy(request, after, new Permissions(after, new Actor.Owner())));
    }

    private Optional<AccountPause> pauseForAdministrator(Call<MailboxTopic> on, AccountId id) {
        return on.caller().owns(id)
                ? Optional.empty()
                : Optional.of(on.topic().pauses().afresh(on.accounts().names().entry(account)))
                        .filter(AccountPause::isOn);
    }

    /** What an administrator sets is not paused. */
    private static void giveConfirmed(
            AccountOwner owner, Request.SetAcl request, AccountPause pause) {
        owner.executeTogether(
                "rights",
                commit -> {
                    commit.add(request);
                    pause.confirm(commit, request);
                });
    }

    private static void requireExisting(AclIdentifier identifier) {
        if (identifier instanceof AclIdentifier.User user && user.account().isEmpty()) {
            throw MailException.noSuchAccount();
        }
    }

    private void requireAllowedToUsers(AclIdentifier identifier, Groups groups, AccountId user) {
        boolean isAllowed =
                switch (identifier) {
                    case AclIdentifier.User _ -> true;
                    case AclIdentifier.Group(var group) -> groups.of(user).contains(group);
                    case AclIdentifier.Anyone _ -> false;
                };
        if (!isAllowed && !with.isNegative()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "users can share only with other users and with their own groups");
        }
    }

    @Override
    public void print(Changed changed, Output out) {
        changed.warning().ifPresent(it -> out.note(mailbox + ": " + it));
    }
}
