package io.culver.node.admin.login;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Succeeds also if there were no wrong passwords. */
@Description(
        name = "limit release",
        right = Right.SESSIONS,
        atStandby = true,
        text = "Forgets wrong passwords, so that the next login attempt need not wait.")
public record ReleaseLogins(
        @Argument(label = "USER|ADDRESS", text = "A login name, or a client's address.")
                UserOrAddress target)
        implements Operation<LoginTopic, ReleaseLogins.Released> {

    /** Whether there were wrong passwords, and the number of nodes that did not respond. */
    public record Released(boolean released, int silentNodes) {}

    @Override
    public Audit audit() {
        return new Audit("release-logins", target.counted(), "", "");
    }

    @Override
    public Released run(Call<LoginTopic> on) {
        var released = on.topic().held().release(target.counted());
        return new Released(released.value(), released.silentNodes());
    }

    @Override
    public void print(Released result, Output out) {
        out.line("%s %s", target, result.released() ? "released" : "had no wrong passwords");
        if (result.silentNodes() > 0) {
            out.note(result.silentNodes() + " mailbox nodes did not respond");
            out.fails();
        }
    }
}
