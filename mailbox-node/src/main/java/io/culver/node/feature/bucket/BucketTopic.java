package io.culver.node.feature.bucket;

import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.store.Store;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.walk.NodeJobs;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Old mail in object storage. Its rounds begin as it is created: a bucket of another installation
 * must stop the node before it serves.
 */
public record BucketTopic(Optional<ObjectStorage> storage, Optional<ObjectCommands> configured)
        implements Topic {
    public static final Commands<BucketTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AdoptBuckets.class,
                            MoveObjects.class,
                            ReturnObjects.class,
                            ShowObjects.class),
                    Map.of(
                            "objects",
                            "Moves old mail to object storage and back, and shows where it is."));

    public static BucketTopic of(
            MailboxService core, Optional<ObjectStorage> storage, NodeJobs jobs) {
        MailParts mail = core.mail();
        var ports =
                new NodeMoverPorts(
                        mail.owners(),
                        mail.textSearch(),
                        mail.indexCopies(),
                        core.node().peers(),
                        mail.damages(),
                        core.heartbeat());
        return new BucketTopic(
                storage,
                storage.map(it ->
                        it.start(
                                ports,
                                core.accounts().store().directory(),
                                core.node().rounds(),
                                jobs)));
    }

    /** Opens the buckets, through which the core reads. */
    public static Optional<ObjectStorage> open(
            Optional<ObjectsConfig> config, Store store, NodeEnvironment node) {

        return config.map(it ->
                        ObjectEnvironment.of(
                                it,
                                store,
                                node.clock(),
                                node.random(),
                                node.threads()::pause,
                                node.threads().calls(),
                                node.meters()))
                .map(ObjectStorage::new);
    }

    /** Fails with {@code CANNOT} if the node has no bucket. */
    ObjectCommands commands() {
        return configured.orElseThrow(() ->
                new MailException(
                        MailError.CANNOT,
                        "no bucket is configured: set culver.objects.endpoint and bucket"));
    }

    @Override
    public void close() {
        storage.ifPresent(ObjectStorage::close);
    }

    /** How the buckets could lose mail that Culver never deletes. */
    public List<String> risks() {
        return storage.map(ObjectStorage::risks).orElse(List.of());
    }
}
