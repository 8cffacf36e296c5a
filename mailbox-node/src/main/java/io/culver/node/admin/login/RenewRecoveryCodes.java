package io.culver.node.admin.login;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.frame.access.OwnPassword;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.Optional;

/** Fails as {@link SecondFactors#renewRecoveryCodes} and {@link OwnPassword#require} do. */
@Description(
        name = "second-factor recovery-codes",
        audit = "make-recovery-codes",
        right = Right.ACCOUNTS,
        users = true,
        byLink = true,
        text =
                "Makes ten recovery codes, which replace the earlier ones. Each works once in place of a TOTP code.")
public record RenewRecoveryCodes(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(isInCommand = false, text = OwnPassword.HELP) Optional<Secret> presentPassword)
        implements Operation<LoginTopic, RenewRecoveryCodes.Made> {
    /** They are returned only here. */
    public record Made(List<Secret> codes) {}

    @Override
    public Made run(Call<LoginTopic> on) {
        DirectoryEntry entry = on.accounts().names().entry(account);
        on.topic().ownPassword().require(on.caller(), entry, presentPassword);
        return new Made(on.topic().secondFactors().renewRecoveryCodes(entry.account()));
    }

    @Override
    public void print(Made made, Output out) {
        made.codes().forEach(it -> out.line("%s", TextForms.format(it)));
    }
}
