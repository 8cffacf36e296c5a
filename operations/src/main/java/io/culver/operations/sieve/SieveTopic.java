package io.culver.operations.sieve;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;
import java.util.Map;

/** Mail filters. */
public final class SieveTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(ActivateScript.class),
                new OperationType(AddRule.class),
                new OperationType(CheckScript.class),
                new OperationType(ShowSieveLimits.class),
                new OperationType(DeactivateScript.class),
                new OperationType(DeleteGlobalScript.class),
                new OperationType(DeleteScript.class),
                new OperationType(GetGlobalScript.class),
                new OperationType(GetScript.class),
                new OperationType(ListRules.class),
                new OperationType(ListScripts.class),
                new OperationType(PutGlobalScript.class),
                new OperationType(PutScript.class),
                new OperationType(RemoveRule.class),
                new OperationType(SetAbsence.class),
                new OperationType(ShowAbsence.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of(
                "absence",
                "Shows and sets the note that answers mail while a user is away.",
                "filter",
                "Lists, adds and removes simple rules for arriving mail.",
                "sieve",
                "Lists and changes the Sieve scripts of a user, and those for all users.");
    }
}
