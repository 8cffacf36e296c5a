package io.culver.operations.sieve;

import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.ScriptText;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "sieve get-global",
        right = Right.SYSTEM,
        reads = true,
        text = "Prints a script for all users that put-global has stored.")
public record GetGlobalScript(
        @Argument(
                        label = "before|after",
                        text = "When it runs: before or after the user's own script.")
                Place place)
        implements Operation<GetGlobalScript.Found> {
    /** The stored script. */
    public record Found(ScriptText script) {}

    @Override
    public Audit audit() {
        return Audit.of("get-global-script");
    }

    @Override
    public Found run(Services on) {
        String text = on.get(StoredGlobalScripts.class).current().at(place);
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
