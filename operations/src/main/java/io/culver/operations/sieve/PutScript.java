package io.culver.operations.sieve;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.operations.access.OwnPassword;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.Optional;

/** Fails with {@code INVALID}, {@code TOO_BIG} or {@code LIMIT}. */
@Description(
        name = "sieve put",
        right = Right.CONTENT,
        users = true,
        text = "Adds or replaces a script.")
public record PutScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name,
        @Argument(label = "FILE", text = "The script, in UTF-8.") ScriptText script,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<Operation.Done> {

    @Override
    public Audit audit() {
        return Audit.of("set-metadata").withAccount(account);
    }

    @Override
    public Done run(Services on) {
        var scripts = new StoredScripts(on, account);
        String text = SieveText.valid(script);
        OwnPassword.require(
                on, on.accounts().names().entry(account), presentPassword); // a script can forward
        scripts.change(it -> it.put(name, text));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
