package io.culver.node.admin.sieve;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Fails with {@code INVALID}, {@code TOO_BIG} or {@code LIMIT}. */
@Description(
        name = "sieve put",
        audit = "set-metadata",
        right = Right.CONTENT,
        users = true,
        byLink = true,
        text = "Adds or replaces a script.")
public record PutScript(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "SCRIPT", text = "The name of the script.") ScriptName name,
        @Argument(label = "FILE", text = "The script, in UTF-8.") ScriptText script,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<SieveTopic, PutScript.Stored> {

    /**
     * The script is stored.
     *
     * @param warning present if the script names a sender under which its user may not send
     */
    public record Stored(Optional<String> warning) {}

    @Override
    public Stored run(Call<SieveTopic> on) {
        var scripts = new StoredScripts(on, account);
        String text = SieveText.valid(script);
        on.topic()
                .ownPassword()
                .require(
                        on.caller(),
                        on.accounts().names().entry(account),
                        presentPassword); // a script can forward
        AccountId user = on.accounts().names().entry(account).account();
        Optional<String> warning =
                on.topic().language().warning(text, it -> on.topic().senders().allows(user, it));
        UserScripts set = scripts.change(it -> it.put(name, text));
        StoredScripts.confirm(on, account, PausedFilters.allOf(set, name));
        return new Stored(warning);
    }

    @Override
    public void print(Stored stored, Output out) {
        stored.warning().ifPresent(out::note);
    }
}
