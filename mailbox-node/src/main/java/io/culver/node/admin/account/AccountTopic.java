package io.culver.node.admin.account;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.SuspendedDomains;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.mailbox.watch.FrontEndSessions;
import io.culver.node.admin.expiry.MailExpiry;
import io.culver.node.admin.listing.People;
import io.culver.node.feature.transfer.StoredSources;
import io.culver.node.feature.transfer.TransferTopic;
import io.culver.node.feature.webhook.feed.LostEvents;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.ConsoleLogins;
import io.culver.node.frame.access.LoginDemands;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.storage.StoreLayout;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Accounts with their names, passwords and settings. */
public record AccountTopic(
        AccountOwners owners,
        MailSettings settings,
        AccountUidls uidls,
        HostedDomains domains,
        SuspendedDomains suspended,
        NameForms forms,
        Passwords passwords,
        ActingUsers actingUsers,
        StoreCopy copy,
        LostEvents lostEvents,
        FrontEndSessions frontEnds,
        Executor threads,
        Access access,
        OwnPassword ownPassword,
        ConsoleLogins logins,
        LoginDemands demands,
        MailExpiry expiry,
        StoredFiles files,
        StoredSources sources,
        PasswordRules passwordRules,
        AllAccounts all,
        AccountJob resync,
        People people,
        RetentionRange retentions,
        Supplier<StoreLayout> layout,
        Intents intents,
        Leavers leavers,
        AccessTrail trail)
        implements Topic {
    public static final Commands<AccountTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddAccounts.class,
                            ChangeAlias.class,
                            ChangeNameForm.class,
                            ChangeOwnPassword.class,
                            ChangeQuota.class,
                            ChangeRetention.class,
                            DeleteAccount.class,
                            DisableAccount.class,
                            EnableAccount.class,
                            KeepUidls.class,
                            RelinkAccount.class,
                            RenameAccount.class,
                            ResyncAccount.class,
                            SetActsForOthers.class,
                            SetPassword.class,
                            SetSharedAccount.class,
                            ShowAccount.class,
                            UndeleteAccount.class),
                    Map.of(
                            "account",
                            "Adds, changes, lists, verifies, deletes and restores accounts."));

    public static AccountTopic of(
            MailboxService core,
            AccessTopic access,
            MailExpiry expiry,
            TransferTopic transfers,
            PasswordRules passwordRules,
            AllAccounts all,
            RetentionRange retentions) {

        return new AccountTopic(
                core.mail().owners(),
                core.mail().settings(),
                core.mail().uidls(),
                core.accounts().domains(),
                core.accounts().caches().suspended(),
                core.accounts().forms(),
                core.accounts().passwords(),
                core.accounts().actingUsers(),
                core.copy(),
                new LostEvents(core.accounts().store().registry(), core.node().clock()),
                core.watches().sessions(),
                core.threads(),
                access.access(),
                access.ownPassword(),
                access.logins(),
                access.demands(),
                expiry,
                transfers.files(),
                transfers.sources(),
                passwordRules,
                all,
                all.jobs().offer(ResyncWalk.job(core.mail().lives())),
                new People(core.accounts().store().registry(), core.accounts().domains()),
                retentions,
                core.mail().store().layout(),
                core.accounts().accounts().intents(),
                core.accounts().recipients().leavers(),
                access.trail());
    }

    @Override
    public List<Round> rounds() {
        return List.of(
                Round.every(IntentLimits.RENEWAL, "own-intents", _ -> intents.finishOwn())
                        .firstAfter(IntentLimits.RENEWAL),
                Round.every(IntentLimits.ROUND, "intents", this::finishAbandoned));
    }

    private void finishAbandoned(Pass pass) {
        pass.forEachOwn(DirectorySlice.ALL, intents::finishAbandoned);
    }
}
