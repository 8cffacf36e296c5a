package io.culver.operations.mailbox;

import io.culver.accounts.store.AccountStore;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** Mailboxes, and who shares them. */
public final class MailboxTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(CreateMailbox.class),
                new OperationType(DeleteMailbox.class),
                new OperationType(ListMailboxes.class),
                new OperationType(ListShares.class),
                new OperationType(RenameMailbox.class),
                new OperationType(SetMailboxSeen.class),
                new OperationType(SetMailboxUse.class),
                new OperationType(ShareMailbox.class),
                new OperationType(ShowMailboxRights.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of(
                "mailbox",
                "Lists, changes and shares mailboxes, and sets which one is for sent mail and the like.");
    }

    @Override
    public void addTo(Parts parts) {
        parts.add(new AclIdentifiers(parts.get(AccountStore.class), parts.get(Executor.class)));
    }
}
