package io.culver.node.login;

import io.culver.accounts.credential.SecondFactors;
import io.culver.model.LoginName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Never returns the seed. */
@Description(
        name = "second-factor show",
        right = Right.SESSIONS,
        reads = true,
        users = true,
        text = "Shows whether the account's password needs a second factor.")
public record ShowSecondFactor(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<LoginTopic, ShowSecondFactor.Shown> {

    /**
     * The second factor.
     *
     * @param required whether the password alone is refused
     * @param codes whether it is accepted with a one-time code
     */
    public record Shown(boolean required, boolean codes) {}

    @Override
    public Audit audit() {
        return Audit.of("show-second-factor").withAccount(account);
    }

    @Override
    public Shown run(Call<LoginTopic> on) {
        SecondFactors.Kind kind = on.topic().secondFactors().kind(on.accounts().find(account));
        return new Shown(kind != SecondFactors.Kind.NONE, kind == SecondFactors.Kind.CODES);
    }

    @Override
    public void print(Shown shown, Output out) {
        out.line("%s", shown.codes() ? "on, with one-time codes" : shown.required() ? "on" : "off");
    }
}
