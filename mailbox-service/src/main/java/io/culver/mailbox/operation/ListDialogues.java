package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.Audit;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.Output;
import io.culver.mailbox.operation.api.Right;
import io.culver.mailbox.operation.api.Services;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/** Lists what this node knows, which is what all nodes that it reaches know. */
@Description(
        name = "dialogue list",
        right = Right.SESSIONS,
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
                on.dialogues().rules().current().stream()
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
