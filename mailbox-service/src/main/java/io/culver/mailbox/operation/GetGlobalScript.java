package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.Argument;
import io.culver.mailbox.operation.api.Audit;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.Output;
import io.culver.mailbox.operation.api.Right;
import io.culver.mailbox.operation.api.Services;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.ScriptText;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "sieve get-global",
        right = Right.MAIL,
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
        String text = on.globalScripts().current().at(place);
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
