package io.culver.node.admin.dialogue;

import io.culver.mailbox.watch.DialogueFollowers;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import java.util.List;
import java.util.Map;

/** Logging what clients send and receive. */
public record DialogueTopic(DialogueFollowers dialogues) implements Topic {
    public static final Commands<DialogueTopic> COMMANDS =
            new Commands<>(
                    List.of(ListDialogues.class, StartDialogue.class, StopDialogue.class),
                    Map.of("dialogue", "Logs protocol traces (rawlog) of chosen clients."));
}
