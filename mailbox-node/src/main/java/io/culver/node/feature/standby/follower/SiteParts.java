package io.culver.node.feature.standby.follower;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.AccountStore;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.mailbox.upkeep.AccountRemoval;
import io.culver.mailbox.watch.NewMailNotices;

/** The objects of a node's core that its site uses. */
public record SiteParts(
        NodeEnvironment node,
        Store store,
        AccountStore accounts,
        Accounts users,
        HostedDomains domains,
        AppendMessages appends,
        AccountLives lives,
        AccountRemoval removal,
        IndexCopies indexCopies,
        NewMailNotices notices,
        StoreCopy copy,
        Heartbeat heartbeat,
        StoredSecrets secrets,
        AclIdentifiers identifiers) {}
