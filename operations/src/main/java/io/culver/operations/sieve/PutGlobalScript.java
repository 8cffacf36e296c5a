package io.culver.operations.sieve;

import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.ScriptText;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code INVALID} or {@code TOO_BIG}. */
@Description(
        name = "sieve put-global",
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
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("put-global-script");
    }

    @Override
    public Done run(Services on) {
        on.get(StoredGlobalScripts.class).put(place, SieveText.valid(script));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("script for all users stored; it runs %s their own", place);
    }
}
