package io.culver.node.admin.mailbox;

import io.culver.accounts.AccountService;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.standing.Pauses;
import io.culver.model.AccountId;
import io.culver.node.admin.sender.Delegates;
import io.culver.node.admin.sender.SendingRights;
import io.culver.node.admin.sender.UnpausedDelegates;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AccessTrail;
import java.util.List;
import java.util.Map;

/** Mailboxes, who shares them, and who may send for their account. */
public record MailboxTopic(
        AccountOwners owners,
        AclIdentifiers identifiers,
        Pauses pauses,
        Access access,
        OwnPassword ownPassword,
        GivenShares given,
        Delegates delegates,
        UnpausedDelegates unpaused,
        AccessTrail trail)
        implements Topic {
    public static final Commands<MailboxTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            ChangeSender.class,
                            CreateMailbox.class,
                            DeleteMailbox.class,
                            ListMailboxes.class,
                            ListShares.class,
                            RenameMailbox.class,
                            RevokeRight.class,
                            SetMailboxSeen.class,
                            SetMailboxUse.class,
                            ShareMailbox.class,
                            ShowMailboxRights.class),
                    Map.of(
                            "mailbox",
                            "Lists, changes and shares mailboxes, and sets which one is for sent mail and the like."));

    public static MailboxTopic of(MailboxService core, AccessTopic access, AccessTrail trail) {
        SendingRights senders = sendingRights(core.accounts());
        UnpausedDelegates unpaused = unpausedDelegates(core);
        senders.rule().delegateBy(unpaused::of);
        return new MailboxTopic(
                core.mail().owners(),
                core.mail().identifiers(),
                core.mail().pauses(),
                access.access(),
                access.ownPassword(),
                givenShares(core),
                senders.delegates(),
                unpaused,
                trail);
    }

    public static SendingRights sendingRights(AccountService accounts) {
        AccountStore store = accounts.store();
        return new SendingRights(
                store.directory(),
                accounts.forms(),
                accounts.appPasswords(),
                accounts.recipients().senderRule(),
                new Delegates(store.registry(), store.directory(), accounts.names()));
    }

    public static UnpausedDelegates unpausedDelegates(MailboxService core) {
        return new UnpausedDelegates(
                sendingRights(core.accounts()).delegates(),
                core.accounts().standings(),
                core.mail().pauses(),
                core.mail().owners());
    }

    public static GivenShares givenShares(MailboxService core) {
        return new GivenShares(
                core.mail().owners(),
                core.accounts().store().sharing(),
                core.copy(),
                core.threads());
    }

    @Override
    public void forget(AccountId account) {
        given.end(account);
    }

    @Override
    public void erase(DirectoryEntry account) {
        if (!given.copy().isHeld()) { // a standby gets the rows from its primary
            delegates.forget(account.account());
        }
    }
}
