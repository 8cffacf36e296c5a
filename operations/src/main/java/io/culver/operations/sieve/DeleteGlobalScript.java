package io.culver.operations.sieve;

import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Succeeds also if there is no such script. */
@Description(
        name = "sieve delete-global",
        right = Right.SYSTEM,
        text = "Deletes a script for all users.")
public record DeleteGlobalScript(
        @Argument(
                        label = "before|after",
                        text = "When it runs: before or after the user's own script.")
                Place place)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("delete-global-script");
    }

    @Override
    public Done run(Services on) {
        on.get(StoredGlobalScripts.class).put(place, "");
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("no stored script runs %s those of the users", place);
    }
}
