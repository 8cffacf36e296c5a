package io.culver.node.admin.sieve;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.ScriptText;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "sieve get-global",
        audit = "get-global-script",
        right = Right.SYSTEM,
        reads = true,
        text = "Prints a script for all users that put-global has stored.")
public record GetGlobalScript(
        @Argument(
                        label = "before|after",
                        text = "When it runs: before or after the user's own script.")
                Place place)
        implements Operation<SieveTopic, GetGlobalScript.Found> {
    /** The stored script. */
    public record Found(ScriptText script) {}

    @Override
    public Found run(Call<SieveTopic> on) {
        String text = on.topic().globalScripts().current().at(place);
        if (text.isEmpty()) {
            throw new MailException(
                    MailError.NO_SUCH_TARGET,
                    "no stored script runs " + place + " those of the users");
        }
        return new Found(new ScriptText(text));
    }

    @Override
    public void print(Found found, Output out) {
        found.script().value().lines().forEach(line -> out.line("%s", line));
    }
}
