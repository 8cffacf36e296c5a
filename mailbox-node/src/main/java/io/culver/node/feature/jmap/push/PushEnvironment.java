package io.culver.node.feature.jmap.push;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.session.PresentCredentials;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.node.frame.audit.AccessTrail;

/** What Web Push uses of its node. */
public record PushEnvironment(
        NodeEnvironment node,
        Registry registry,
        StoredSecrets secrets,
        NameForms forms,
        PresentCredentials credentials,
        AccountOwners owners,
        StoreCopy copy,
        AccessTrail trail) {}
