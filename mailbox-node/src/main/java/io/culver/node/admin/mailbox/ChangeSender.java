package io.culver.node.admin.mailbox;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import java.util.Optional;

/**
 * Fails with {@code NO_SUCH_ACCOUNT} or {@code LIMIT}; {@code CANNOT} unless it names one other
 * user. Users do not learn whether a name has an account.
 */
@Description(
        name = "mailbox sender",
        right = Right.ACCOUNTS,
        users = true,
        byLink = true,
        text = {
            "Lets another user send under the addresses of an account.",
            "This holds for JMAP and for Postfix' table senders. mailbox shares lists these users.",
            "Disabling the account pauses the right. To let it work meanwhile, give it again, or run account confirm."
        })
public record ChangeSender(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "USER", text = "Login names.", repeats = true) Grantee user,
        @Argument(option = "--remove", text = "Takes the right away.") boolean remove,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<MailboxTopic, ChangeSender.Changed> {
    /**
     * The result.
     *
     * @param wasNoSender whether there was nothing to remove
     */
    public record Changed(boolean wasNoSender) {}

    public static ChangeSender removal(LoginName account, LoginName user) {
        return new ChangeSender(account, new Grantee(user.value()), true, Optional.empty());
    }

    @Override
    public Audit audit() {
        return Audit.of(remove ? "remove-sender" : "add-sender")
                .withAccount(account)
                .withNewName(user.name());
    }

    @Override
    public Changed run(Call<MailboxTopic> on) {
        DirectoryEntry owner = on.accounts().names().entry(account);
        if (!remove) {
            on.topic().ownPassword().require(on.caller(), owner, presentPassword);
            requireOtherUser(on, owner.account());
            on.topic()
                    .delegates()
                    .add(
                            owner,
                            user.name(),
                            () -> record(on, owner, AccessTrail.Kind.SENDER_ADDED));
            if (!on.caller().owns(owner.account())) {
                on.directory()
                        .find(user.name())
                        .ifPresent(it -> on.topic().unpaused().confirm(owner, it.account()));
            }
        } else if (!on.topic()
                .delegates()
                .remove(
                        owner.account(),
                        user.name(),
                        () -> record(on, owner, AccessTrail.Kind.SENDER_REMOVED))) {
            return new Changed(true);
        }
        return new Changed(false);
    }

    private void requireOtherUser(Call<MailboxTopic> on, AccountId owner) {
        if (user.isNegative()
                || !(on.topic().identifiers().find(owner, user.name())
                        instanceof AclIdentifier.User found)) {
            throw new MailException(
                    MailError.CANNOT, "only single users can send for an account, not " + user);
        }
        if (found.account().isEmpty() && Grantee.isChosenByAdministrator(on.caller())) {
            throw MailException.noSuchAccount();
        }
    }

    private void record(Call<MailboxTopic> on, DirectoryEntry owner, AccessTrail.Kind kind) {
        on.topic().trail().record(owner.account(), AccessEvent.of(kind, user.name().value()));
    }

    @Override
    public void print(Changed result, Output out) {
        if (result.wasNoSender()) {
            out.line(
                    "nothing was removed: %s is not among the senders that 'mailbox shares' lists",
                    user);
            return;
        }
        out.line("%s %s send as %s", user, remove ? "may not" : "may", account);
    }
}
