package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.Argument;
import io.culver.mailbox.operation.api.Audit;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.Output;
import io.culver.mailbox.operation.api.Right;
import io.culver.mailbox.operation.api.Services;
import io.culver.model.sieve.GlobalScripts.Place;

/** Succeeds also if there is no such script. */
@Description(
        name = "sieve delete-global",
        right = Right.MAIL,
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
        on.globalScripts().put(place, "");
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("no stored script runs %s those of the users", place);
    }
}
