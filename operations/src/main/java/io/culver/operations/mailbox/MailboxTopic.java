package io.culver.operations.mailbox;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Mailboxes, and who shares them. */
public final class MailboxTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of();
    }
}
