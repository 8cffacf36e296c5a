package io.culver.node.admin.login;

import io.culver.accounts.credential.SecondFactors;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Never returns the seed. */
@Description(
        name = "second-factor show",
        audit = "show-second-factor",
        right = Right.SESSIONS,
        reads = true,
        forNewPassword = true,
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
     * @param recoveryCodes how many are unused; absent without one-time codes
     */
    public record Shown(boolean required, boolean codes, Optional<Integer> recoveryCodes) {}

    @Override
    public Shown run(Call<LoginTopic> on) {
        AccountId id = on.accounts().find(account);
        SecondFactors factors = on.topic().secondFactors();
        SecondFactors.Kind kind = factors.kind(id);
        boolean hasCodes = kind == SecondFactors.Kind.CODES;
        return new Shown(
                kind != SecondFactors.Kind.NONE,
                hasCodes,
                hasCodes ? Optional.of(factors.unusedRecoveryCodes(id)) : Optional.empty());
    }

    @Override
    public void print(Shown shown, Output out) {
        out.line("%s", shown.codes() ? "on, with one-time codes" : shown.required() ? "on" : "off");
    }
}
