package io.culver.node.admin.cluster;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import io.culver.storage.Compaction;
import java.util.List;
import java.util.Optional;

/** Can be repeated. Changes nothing in an embedded store. */
@Description(
        name = "cluster tune",
        audit = "tune-tables",
        right = Right.SYSTEM,
        atStandby = true,
        takesLong = true,
        text = {
            "Sets the compaction of Cassandra's mail tables, so that moved and deleted mail leaves the disks.",
            "All Cassandra nodes then rewrite the changed tables, which can take as much free disk as these have data."
        })
public record TuneTables(
        @Argument(
                        option = "--table",
                        label = "TABLE",
                        text = "Only this one: blob_chunk, message_meta, slim_meta or sort_keys.")
                Optional<String> table)
        implements Operation<ClusterTopic, TuneTables.Tuned> {
    public static final List<String> TABLES = Compaction.TABLES;

    public TuneTables {
        if (table.filter(it -> !TABLES.contains(it)).isPresent()) {
            throw new WrongUsage("--table must be one of " + String.join(", ", TABLES));
        }
    }

    /** The tables that were changed now, and those that still need it. */
    public record Tuned(List<String> changed, List<String> left) {}

    @Override
    public Tuned run(Call<ClusterTopic> on) {
        List<String> chosen = table.map(List::of).orElse(Compaction.TABLES);
        return on.topic()
                .untuned()
                .map(it -> it.tune(chosen))
                .orElse(new Tuned(List.of(), List.of()));
    }

    @Override
    public void print(Tuned result, Output out) {
        out.line(
                "%s",
                result.changed().isEmpty()
                        ? "nothing to change"
                        : "changed: " + String.join(" ", result.changed()));
        if (!result.left().isEmpty()) {
            out.line("not tuned yet: %s", String.join(" ", result.left()));
        }
    }
}
