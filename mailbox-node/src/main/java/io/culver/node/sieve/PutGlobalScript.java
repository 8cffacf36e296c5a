package io.culver.node.sieve;

import io.culver.model.Release;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.ScriptText;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Fails with {@code INVALID} or {@code TOO_BIG}. */
@Description(
        name = "sieve put-global",
        right = Right.SYSTEM,
        needs = Release.V0_3,
        text = {
            "Adds or replaces a script for all users.",
            "All nodes use it within five seconds."
        })
public record PutGlobalScript(
        @Argument(
                        label = "before|after",
                        text = "When it runs: before or after the user's own script.")
                Place place,
        @Argument(label = "FILE", text = "The script, in UTF-8.") ScriptText script)
        implements Operation<SieveTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("put-global-script");
    }

    @Override
    public Done run(Call<SieveTopic> on) {
        on.topic().globalScripts().put(place, SieveText.valid(script));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("script for all users stored; it runs %s their own", place);
    }
}
