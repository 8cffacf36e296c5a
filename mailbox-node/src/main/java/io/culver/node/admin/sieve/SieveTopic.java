package io.culver.node.admin.sieve;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.directory.SenderRule;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.standing.Pauses;
import io.culver.node.admin.mailbox.MailboxTopic;
import io.culver.node.admin.sender.UnpausedDelegates;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.sieve.SieveLanguage;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Mail filters. */
public record SieveTopic(
        AccountOwners owners,
        StoredGlobalScripts globalScripts,
        NameForms forms,
        Clock clock,
        OwnPassword ownPassword,
        SieveLanguage language,
        SenderRule senders,
        RelaySetting relay,
        Pauses pauses,
        UnpausedDelegates delegates)
        implements Topic {
    public static final Commands<SieveTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            ActivateScript.class,
                            AddRule.class,
                            CheckScript.class,
                            ConfirmAccount.class,
                            ShowSieveLimits.class,
                            DeactivateScript.class,
                            DeleteGlobalScript.class,
                            DeleteScript.class,
                            GetGlobalScript.class,
                            GetScript.class,
                            ListRules.class,
                            ListScripts.class,
                            PutGlobalScript.class,
                            PutScript.class,
                            RemoveRule.class,
                            SetAbsence.class,
                            ShowAbsence.class),
                    Map.of(
                            "absence",
                            "Shows and sets the vacation reply.",
                            "filter",
                            "Lists, adds and removes simple rules for arriving mail.",
                            "sieve",
                            "Lists and changes the Sieve scripts of a user, and those for all users."));

    public static SieveTopic of(
            MailboxService core, AccessTopic access, SieveLanguage language, RelaySetting relay) {

        var counts = new SentCounts(core.accounts().store().registry(), relay);
        core.hooks()
                .onSending(
                        new SendingPermits(
                                core.mail().owners(),
                                core.mail().pauses(),
                                core.copy(),
                                counts,
                                core.node()));
        return new SieveTopic(
                core.mail().owners(),
                core.mail().globalScripts(),
                core.accounts().forms(),
                core.node().clock(),
                access.ownPassword(),
                language,
                core.accounts().recipients().senderRule(),
                relay,
                core.mail().pauses(),
                MailboxTopic.unpausedDelegates(core));
    }
}
