package io.culver.operations.dialogue;

import io.culver.mailbox.watch.DialogueFollowers;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** Lists what this node knows, which is what all nodes that it reaches know. */
@Description(
        name = "dialogue list",
        right = Right.SYSTEM,
        reads = true,
        text = "Lists the accounts and addresses whose dialogues are logged.")
public record ListDialogues() implements Operation<ListDialogues.Listed> {
    /** In alphabetical order. */
    public record Listed(List<Logged> dialogues) {}

    /** An account or network. */
    public record Logged(String name, Instant end, boolean texts) {}

    @Override
    public Audit audit() {
        return Audit.of("list-dialogues");
    }

    @Override
    public Listed run(Services on) {
        return new Listed(
                on.get(DialogueFollowers.class).rules().current().stream()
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
