package io.culver.node.admin.dialogue;

import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** Lists what this node knows, which is what all nodes that it reaches know. */
@Description(
        name = "dialogue list",
        audit = "list-dialogues",
        right = Right.SYSTEM,
        reads = true,
        text = "Lists the accounts and addresses that have a protocol trace.")
public record ListDialogues() implements Operation<DialogueTopic, ListDialogues.Listed> {
    /** In alphabetical order. */
    public record Listed(List<Logged> dialogues) {}

    /** An account or network. */
    public record Logged(String name, Instant end, boolean texts) {}

    @Override
    public Listed run(Call<DialogueTopic> on) {
        return new Listed(
                on.topic().dialogues().rules().current().stream()
                        .map(it ->
                                new Logged(
                                        it.target().name(),
                                        it.end().truncatedTo(ChronoUnit.SECONDS),
                                        it.showsTexts()))
                        .sorted(Comparator.comparing(Logged::name))
                        .toList());
    }

    @Override
    public void print(Listed listed, Output out) {
        for (Logged it : listed.dialogues()) {
            out.line("%s: until %s%s", it.name(), it.end(), it.texts() ? ", with texts" : "");
        }
    }
}
