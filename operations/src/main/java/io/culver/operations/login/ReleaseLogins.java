package io.culver.operations.login;

import io.culver.accounts.throttle.HeldLogins;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Succeeds also if there were no wrong passwords. */
@Description(
        name = "limit release",
        right = Right.SESSIONS,
        text = "Forgets wrong passwords, so that the next login attempt need not wait.")
public record ReleaseLogins(
        @Argument(label = "USER|ADDRESS", text = "A login name, or a client's address.")
                UserOrAddress target)
        implements Operation<ReleaseLogins.Released> {

    /** Whether there were wrong passwords, and the number of nodes that did not respond. */
    public record Released(boolean released, int silentNodes) {}

    @Override
    public Audit audit() {
        return new Audit("release-logins", target.counted(), "", "");
    }

    @Override
    public Released run(Services on) {
        var released = on.get(HeldLogins.class).release(target.counted());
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
