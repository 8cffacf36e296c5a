package io.culver.node.upkeep;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.node.api.Commands;
import io.culver.node.api.Topic;
import io.culver.node.listing.ListingTopic;
import io.culver.node.upkeep.grpc.SearchUpkeep;
import io.culver.proto.routing.Nodes;
import java.util.List;
import java.util.Map;

/** The verification of accounts, and their search indexes. */
public record UpkeepTopic(
        VerifyAccount verification,
        AccountOwners owners,
        SearchUpkeep indexes,
        ListingTopic listing)
        implements Topic {
    public static final Commands<UpkeepTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            RebuildIndexes.class,
                            ShowIndexes.class,
                            VerifyAccounts.class,
                            VerifyIndexes.class),
                    Map.of(
                            "search",
                            "Inspects, rebuilds and verifies the search indexes of accounts."));

    public static UpkeepTopic of(MailboxService core, Nodes search, ListingTopic listing) {

        return new UpkeepTopic(
                core.mail().verification(),
                core.mail().owners(),
                new SearchUpkeep(search),
                listing);
    }
}
