package io.culver.operations.objects;

import io.culver.mailbox.objects.ObjectCommands;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Services;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** Old mail in object storage. */
public final class ObjectsTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(AdoptBuckets.class),
                new OperationType(MoveObjects.class),
                new OperationType(ReturnObjects.class),
                new OperationType(ShowObjects.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of(
                "objects", "Moves old mail to object storage and back, and shows where it is.");
    }

    /** Fails with {@code CANNOT} if the node has no bucket. */
    static ObjectCommands commands(Services on) {
        return on.find(ObjectCommands.class)
                .orElseThrow(() ->
                        new MailException(
                                MailError.CANNOT,
                                "no bucket is configured: set culver.objects.endpoint and bucket"));
    }
}
