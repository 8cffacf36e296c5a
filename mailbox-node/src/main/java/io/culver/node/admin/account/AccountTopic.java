package io.culver.node.admin.account;

import io.culver.accounts.AccountService;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.SuspendedDomains;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.node.admin.recipient.WaitingPeriod;
import io.culver.node.feature.transfer.StoredSources;
import io.culver.node.feature.transfer.TransferTopic;
import io.culver.node.feature.webhook.feed.LostEvents;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.TakeOver;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.storage.Succession;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Accounts and their names: adding, renaming, disabling, deleting and resynchronizing them. The
 * other {@code account} commands of this package are in {@link PasswordTopic} and {@link
 * SettingsTopic}.
 */
public record AccountTopic(
        HostedDomains domains,
        SuspendedDomains suspended,
        NameForms forms,
        Passwords passwords,
        Intents intents,
        Access access,
        StoredFiles files,
        StoredSources sources,
        Executor threads,
        MailSettings settings,
        StoreCopy copy,
        Succession succession,
        TakeOver takeOver,
        LostEvents lostEvents,
        WaitingPeriod waiting,
        AllAccounts all,
        AccountJob resync)
        implements Topic, FileRun.Needs {
    public static final Commands<AccountTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddAccounts.class,
                            ChangeAlias.class,
                            DeleteAccount.class,
                            DisableAccount.class,
                            EnableAccount.class,
                            RenameAccount.class,
                            ResyncAccount.class,
                            UndeleteAccount.class),
                    Map.of(
                            "account",
                            "Adds, changes, lists, verifies, deletes and restores accounts."));

    public static AccountTopic of(
            MailboxService core,
            Access access,
            TransferTopic transfers,
            AllAccounts all,
            TakeOver takeOver) {
        AccountService service = core.accounts();
        return new AccountTopic(
                service.domains(),
                service.caches().suspended(),
                service.forms(),
                service.passwords(),
                service.accounts().intents(),
                access,
                transfers.files(),
                transfers.sources(),
                core.threads(),
                core.mail().settings(),
                core.copy(),
                core.mail().store().marks().succession(),
                takeOver,
                new LostEvents(service.store().registry(), core.node().clock()),
                new WaitingPeriod(service.store().registry(), core.node().clock()),
                all,
                all.jobs().offer(ResyncWalk.job(core.mail().lives())));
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
