package io.culver.operations.access;

import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.TextForms;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account access-history",
        right = Right.SESSIONS,
        reads = true,
        users = true,
        text =
                "Shows who has changed the password, app passwords, second factor and forwards of an account, the latest first.")
public record ShowAccessTrail(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<AccessTrail.Steps> {
    @Override
    public Audit audit() {
        return Audit.of("show-access-history").withAccount(account);
    }

    @Override
    public AccessTrail.Steps run(Services on) {
        return on.get(AccessTrail.class).of(on.accounts().find(account));
    }

    @Override
    public void print(AccessTrail.Steps steps, Output out) {
        for (AccessTrail.Step it : steps.changes()) {
            out.line(
                    "%s %s%s by %s%s",
                    it.time(),
                    TextForms.format(it.kind()),
                    it.detail().map(detail -> " \"" + detail.value() + '"').orElse(""),
                    it.by().map(LoginName::value).orElse("the operator"),
                    it.address().map(address -> " from " + address).orElse(""));
        }
    }
}
