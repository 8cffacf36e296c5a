package io.culver.node.frame.access;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "administrator renew",
        right = Right.SYSTEM,
        text = {
            "Prints a new token for an administrator. The old one ends at once.",
            "Administrators cannot prolong their own rights, and a token that they get for another ends with their own."
        })
public record RenewToken(
        @Argument(label = "NAME", text = "The administrator's name.") LoginName name,
        @Argument(
                        option = "--expires",
                        label = "TIME",
                        text = "When the token and the rights end. Without it: never.")
                Optional<Instant> expires)
        implements Operation<AccessTopic, RenewToken.Renewed> {
    /** The new token. */
    public record Renewed(Secret token) {}

    @Override
    public Audit audit() {
        return Audit.of("renew-token").withAccount(name);
    }

    @Override
    public Renewed run(Call<AccessTopic> on) {
        Secret token =
                on.topic()
                        .administrators()
                        .renew(name, expires, on.topic().callers().chainOf(on.caller()));
        on.topic().events().receiverOwners().readAgain();
        return new Renewed(token);
    }

    @Override
    public void print(Renewed renewed, Output out) {
        out.line("%s", TextForms.format(renewed.token()));
    }
}
