package io.culver.node.access;

import io.culver.model.LoginName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.api.TextForms;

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
        implements Operation<AccessTopic, AccessTrail.Steps> {
    @Override
    public Audit audit() {
        return Audit.of("show-access-history").withAccount(account);
    }

    @Override
    public AccessTrail.Steps run(Call<AccessTopic> on) {
        return on.topic().trail().of(on.accounts().find(account));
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
