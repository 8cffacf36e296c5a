package io.culver.operations;

import io.culver.operations.access.AccessTopic;
import io.culver.operations.account.AccountTopic;
import io.culver.operations.api.Catalog;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import io.culver.operations.cluster.ClusterTopic;
import io.culver.operations.dialogue.DialogueTopic;
import io.culver.operations.domain.DomainTopic;
import io.culver.operations.event.EventTopic;
import io.culver.operations.file.FileTopic;
import io.culver.operations.group.GroupTopic;
import io.culver.operations.listing.ListingTopic;
import io.culver.operations.login.LoginTopic;
import io.culver.operations.mailbox.MailboxTopic;
import io.culver.operations.objects.ObjectsTopic;
import io.culver.operations.past.PastTopic;
import io.culver.operations.sieve.SieveTopic;
import io.culver.operations.task.TaskTopic;
import io.culver.operations.transfer.TransferTopic;
import io.culver.operations.upkeep.UpkeepTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** All operations. Each has a command, a route of HTTP, and is served by {@code Operations.Run}. */
public final class Operations {
    /** In the order in which their objects are made. */
    static final List<Topic> TOPICS =
            List.of(
                    new AccessTopic(),
                    new FileTopic(),
                    new TaskTopic(),
                    new DomainTopic(),
                    new AccountTopic(),
                    new ListingTopic(),
                    new GroupTopic(),
                    new LoginTopic(),
                    new MailboxTopic(),
                    new SieveTopic(),
                    new PastTopic(),
                    new EventTopic(),
                    new TransferTopic(),
                    new UpkeepTopic(),
                    new ObjectsTopic(),
                    new DialogueTopic(),
                    new ClusterTopic());

    public static final List<OperationType> ALL =
            TOPICS.stream().flatMap(it -> it.operations().stream()).toList();

    /** As {@link Topic#groups}. */
    public static final Map<String, String> GROUPS =
            TOPICS.stream()
                    .flatMap(it -> it.groups().entrySet().stream())
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private Operations() {}

    public static Optional<OperationType> named(String name) {
        return new Catalog(ALL).named(name);
    }
}
