package io.culver.node.admin.expiry;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import java.util.List;
import java.util.Map;

/** Emptying Trash and Junk, which happens as accounts are swept. */
public record ExpiryTopic(MailExpiry expiry) implements Topic {
    public static final Commands<ExpiryTopic> COMMANDS =
            new Commands<>(List.of(ChangeExpiry.class), Map.of());

    public static ExpiryTopic of(MailboxService core, ExpiryPeriods standard) {
        NodeEnvironment node = core.node();
        var expiry =
                new MailExpiry(
                        core.mail().owners(),
                        core.mail().store().expiries(),
                        standard,
                        node.clock(),
                        node.random(),
                        node.meters());
        core.hooks().onSweep(account -> !core.copy().isHeld() && expiry.expireIfDue(account) > 0);
        return new ExpiryTopic(expiry);
    }
}
