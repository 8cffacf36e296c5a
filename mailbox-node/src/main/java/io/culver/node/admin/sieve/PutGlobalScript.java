package io.culver.node.admin.sieve;

import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.ScriptText;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code INVALID} or {@code TOO_BIG}. */
@Description(
        name = "sieve put-global",
        audit = "put-global-script",
        right = Right.SYSTEM,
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
    public Done run(Call<SieveTopic> on) {
        on.topic().globalScripts().put(place, SieveText.valid(script));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("script for all users stored; it runs %s their own", place);
    }
}
