package io.culver.operations.access;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.TextForms;
import java.time.Instant;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "administrator renew",
        right = Right.SYSTEM,
        text = "Prints a new token for an administrator. The old one ends at once.")
public record RenewToken(
        @Argument(label = "NAME", text = "The administrator's name.") LoginName name,
        @Argument(
                        option = "--expires",
                        label = "TIME",
                        text = "When the token and the rights end. Without it: never.")
                Optional<Instant> expires)
        implements Operation<RenewToken.Renewed> {
    /** The new token. */
    public record Renewed(Secret token) {}

    @Override
    public Audit audit() {
        return Audit.of("renew-token").withAccount(name);
    }

    @Override
    public Renewed run(Services on) {
        return new Renewed(on.get(Administrators.class).renew(name, expires));
    }

    @Override
    public void print(Renewed renewed, Output out) {
        out.line("%s", TextForms.format(renewed.token()));
    }
}
