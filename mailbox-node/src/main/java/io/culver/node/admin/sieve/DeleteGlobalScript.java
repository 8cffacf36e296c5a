package io.culver.node.admin.sieve;

import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Succeeds also if there is no such script. */
@Description(
        name = "sieve delete-global",
        audit = "delete-global-script",
        right = Right.SYSTEM,
        text = "Deletes a script for all users.")
public record DeleteGlobalScript(
        @Argument(
                        label = "before|after",
                        text = "When it runs: before or after the user's own script.")
                Place place)
        implements Operation<SieveTopic, Operation.Done> {
    @Override
    public Done run(Call<SieveTopic> on) {
        on.topic().globalScripts().put(place, "");
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("no stored script runs %s those of the users", place);
    }
}
