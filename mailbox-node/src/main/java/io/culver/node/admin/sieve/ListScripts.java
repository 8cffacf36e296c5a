package io.culver.node.admin.sieve;

import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "sieve list",
        audit = "metadata",
        right = Right.CONTENT,
        users = true,
        reads = true,
        text = "Lists the scripts; a star marks the active one.")
public record ListScripts(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<SieveTopic, ListScripts.Listed> {

    /** In the order of their names. */
    public record Listed(List<Script> scripts) {}

    /** A script, with its size in octets. */
    public record Script(ScriptName name, boolean active, int size) {}

    @Override
    public Listed run(Call<SieveTopic> on) {
        UserScripts scripts = new StoredScripts(on, account).read();
        return new Listed(
                scripts.texts().entrySet().stream()
                        .map(it ->
                                new Script(
                                        it.getKey(),
                                        scripts.active().equals(Optional.of(it.getKey())),
                                        it.getValue().getBytes(StandardCharsets.UTF_8).length))
                        .toList());
    }

    @Override
    public void print(Listed listed, Output out) {
        listed.scripts().forEach(it -> out.line("%s %s", it.active() ? "*" : " ", it.name()));
    }
}
