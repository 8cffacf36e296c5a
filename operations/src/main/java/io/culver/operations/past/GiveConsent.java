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
        name = "account consent give",
        right = Right.MAIL,
        users = true,
        text = {
            "Lets administrators see senders and subjects for a day. A consent that lasts is not prolonged.",
            "Only the user can do this, or the operator when the user has asked for it."
        })
public record GiveConsent(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<Consent> {
    @Override
    public Audit audit() {
        return Audit.of("give-consent").withAccount(account);
    }

    @Override
    public Consent run(Services on) {
        return new Consent(
                Optional.of(on.get(SupportConsent.class).give(Consent.ownAccount(account, on))));
    }

    @Override
    public void print(Consent consent, Output out) {
        consent.print(out);
    }
}
