package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_TARGET}. */
@Description(
        name = "sieve get",
        audit = "metadata",
        right = Right.CONTENT,
        users = true,
        reads = true,
        text = "Prints a script.")
public record GetScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name)
        implements Operation<SieveTopic, GetScript.Found> {

    /** The script as it is stored. */
    public record Found(ScriptText script) {}

    @Override
    public Found run(Call<SieveTopic> on) {
        return new Found(new ScriptText(new StoredScripts(on, account).read().text(name)));
    }

    @Override
    public void print(Found found, Output out) {
        out.text(found.script().value());
    }
}
