package io.culver.node.admin.upkeep;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.node.admin.encryption.ClosedByRestore;
import io.culver.node.admin.listing.ListingTopic;
import io.culver.node.admin.upkeep.grpc.SearchUpkeep;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.proto.routing.Nodes;
import java.util.List;
import java.util.Map;

/** The verification of accounts, and their search indexes. */
public record UpkeepTopic(
        AllAccounts all,
        AccountJob verification,
        AccountJob indexVerification,
        AccountJob rebuilding,
        AccountJob restoredFolders,
        AccountOwners owners,
        SearchUpkeep indexes,
        ListingTopic listing,
        ClosedByRestore closed)
        implements Topic {
    public static final Commands<UpkeepTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            ListRestoredFolders.class,
                            RebuildIndexes.class,
                            ShowIndexes.class,
                            VerifyAccounts.class,
                            VerifyIndexes.class),
                    Map.of(
                            "search",
                            "Inspects, rebuilds and verifies the search indexes of accounts."));

    /** On each node. A verification has its account on the heap twice. */
    static final int ACCOUNTS_AT_ONCE = 4;

    /** For each mailbox node. Each keeps a core of a search node busy. */
    static final int INDEXES_AT_ONCE = 2;

    public static UpkeepTopic of(
            MailboxService core, Nodes search, ListingTopic listing, AllAccounts all) {
        var indexes = new SearchUpkeep(search);
        var halfDone =
                new HalfDone(core.accounts().accounts(), core.accounts().store().directory());
        return new UpkeepTopic(
                all,
                all.jobs().offer(VerifyAccounts.job(core.mail().verification(), halfDone)),
                all.jobs().offer(VerifyIndexes.job(indexes)),
                all.jobs().offer(RebuildIndexes.job(indexes)),
                all.jobs().offer(ListRestoredFolders.job(core.mail().owners())),
                core.mail().owners(),
                indexes,
                listing,
                new ClosedByRestore(
                        core.accounts().store().registry(), core.mail().store().accountLog()));
    }
}
