package io.culver.operations.dialogue;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** Logging what clients send and receive. */
public final class DialogueTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(ListDialogues.class),
                new OperationType(StartDialogue.class),
                new OperationType(StopDialogue.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of("dialogue", "Logs what chosen clients send and get.");
    }
}
