package io.culver.node.feature.past;

import io.culver.accounts.directory.GroupTimes;
import io.culver.accounts.directory.Groups;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.contents.DuplicateContents;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.MessageStore;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.feature.past.history.AccountPast;
import io.culver.node.feature.past.history.NewReaders;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.node.feature.past.timeline.MissingMail;
import io.culver.node.feature.past.timeline.Timelines;
import io.culver.node.feature.past.undo.UndoChanges;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.SupportConsent;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import java.util.List;
import java.util.Map;

/** The history of an account, and bringing mail back. */
public record PastTopic(
        AccountOwners owners,
        AccountHistory history,
        AccountPast past,
        RestoreMail restore,
        MissingMail missing,
        UndoChanges undo,
        Timelines timelines,
        UndeliveredMail undelivered,
        Replays replays,
        SupportConsent consent,
        GroupTimes groupTimes,
        Access access)
        implements Topic {
    public static final Commands<PastTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            BringBack.class,
                            ComparePast.class,
                            FindMessages.class,
                            GiveConsent.class,
                            ListActivity.class,
                            ListMessages.class,
                            ListMissing.class,
                            RestoreMailboxes.class,
                            ShowConsent.class,
                            ShowHistory.class,
                            ShowStory.class,
                            UndeleteMessages.class,
                            Undo.class,
                            ShowTimeline.class,
                            ShowRow.class,
                            UndoRow.class,
                            ListUndelivered.class,
                            WithdrawConsent.class),
                    Map.of(
                            "timeline",
                            "Shows what has left its place in an account, and takes it back.",
                            "account consent",
                            "Lets support see the senders and subjects of an account for a day.",
                            "message",
                            "Finds messages, shows what happened to them, and restores deleted ones."));

    public NewReaders newReaders(boolean areAllowed) {
        return new NewReaders(areAllowed, groupTimes::mayHaveGrownSince);
    }

    public static PastTopic of(MailboxService core, AccessTopic access, SupportConsent consent) {
        AccountOwners owners = core.mail().owners();
        MessageStore messages = core.mail().store().messages();
        Groups groups = core.accounts().accounts().groups();
        var reads =
                new ReadContents(
                        core.mail().store(), core.node().threads().calls(), core.mail().damages());
        var duplicates = new DuplicateContents(reads, core.mail().appends());
        var restore =
                new RestoreMail(
                        owners,
                        messages,
                        duplicates::of,
                        core.mail().notices(),
                        core.node().random());
        var timelines = new Timelines(owners, core.mail().identifiers(), messages, restore);
        var undelivered =
                new UndeliveredMail(
                        core.accounts().store().registry(),
                        core.mail().settings()::retention,
                        core.node().clock());

        core.hooks().onUndelivered(undelivered::add);

        return new PastTopic(
                owners,
                new AccountHistory(owners, groups),
                new AccountPast(owners, messages, groups),
                restore,
                new MissingMail(timelines),
                new UndoChanges(owners, restore, PastLimits.UNDONE_MESSAGES),
                timelines,
                undelivered,
                new Replays(
                        PastLimits.REPLAYS, PastLimits.REPLAYS_OF_ACCOUNT, PastLimits.REPLAY_WAIT),
                consent,
                core.accounts().accounts().groupTimes(),
                access.access());
    }

    @Override
    public List<Round> rounds() {
        return List.of(undelivered.sweeping());
    }
}
