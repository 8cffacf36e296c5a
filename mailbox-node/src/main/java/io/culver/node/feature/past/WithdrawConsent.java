package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Fails with {@code PERMISSION_DENIED} for administrators. */
@Description(
        name = "account consent withdraw",
        audit = "withdraw-consent",
        right = Right.MAIL,
        users = true,
        byLink = true,
        text = "Ends the consent at once. Only the user or the operator can do this.")
public record WithdrawConsent(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<PastTopic, Consent> {
    @Override
    public Consent run(Call<PastTopic> on) {
        on.topic().consent().withdraw(Consent.ownAccount(account, on));
        return new Consent(Optional.empty());
    }

    @Override
    public void print(Consent consent, Output out) {
        consent.print(out);
    }
}
