package io.culver.operations.past;

import io.culver.mailbox.history.SupportConsent;
import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.Optional;

/** Fails with {@code PERMISSION_DENIED} for administrators. */
@Description(
        name = "account consent withdraw",
        right = Right.MAIL,
        users = true,
        text = "Ends the consent at once. Only the user or the operator can do this.")
public record WithdrawConsent(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<Consent> {
    @Override
    public Audit audit() {
        return Audit.of("withdraw-consent").withAccount(account);
    }

    @Override
    public Consent run(Services on) {
        on.get(SupportConsent.class).withdraw(Consent.ownAccount(account, on));
        return new Consent(Optional.empty());
    }

    @Override
    public void print(Consent consent, Output out) {
        consent.print(out);
    }
}
