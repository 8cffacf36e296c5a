package io.culver.node.admin.account;

import io.culver.accounts.AccountService;
import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.hosting.SuspendedDomains;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.source.Leavers;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.node.admin.listing.People;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.storage.StoreLayout;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The settings of accounts, such as quota and retention, and the command that shows them all. */
public record SettingsTopic(
        MailSettings settings,
        AccountOwners owners,
        AccountUidls uidls,
        Supplier<StoreLayout> layout,
        RetentionRange retentions,
        ActingUsers actingUsers,
        SuspendedDomains suspended,
        Leavers leavers,
        Intents intents,
        People people)
        implements Topic {
    public static final Commands<SettingsTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            ChangeNameForm.class,
                            ChangeQuota.class,
                            ChangeRetention.class,
                            KeepUidls.class,
                            SetActsForOthers.class,
                            SetLossNotices.class,
                            SetSharedAccount.class,
                            ShowAccount.class),
                    Map.of());

    public static SettingsTopic of(MailboxService core, RetentionRange retentions) {
        var mail = core.mail();
        AccountService service = core.accounts();
        return new SettingsTopic(
                mail.settings(),
                mail.owners(),
                mail.uidls(),
                mail.store().layout(),
                retentions,
                service.actingUsers(),
                service.caches().suspended(),
                service.recipients().leavers(),
                service.accounts().intents(),
                new People(service.store().registry(), service.domains()));
    }
}
