package io.culver.node.feature.takeover;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.hosting.DomainCaches;
import io.culver.accounts.session.RevokedLogins;
import io.culver.accounts.store.AccountStore;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Store;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.frame.access.LaterAdministrators;

/** The objects of a node that a take-over changes. */
record RestoredParts(
        NodeEnvironment node,
        Store store,
        AccountStore records,
        Accounts accounts,
        LoginsByAccountId names,
        RevokedLogins revoked,
        DomainCaches domains,
        AccountOwners owners,
        AclIdentifiers identifiers,
        StoredGlobalScripts scripts,
        StoredSecrets secrets,
        LaterAdministrators administrators,
        WebhookTopic events) {}
