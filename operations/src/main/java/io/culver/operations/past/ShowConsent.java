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

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account consent show",
        right = Right.MAIL,
        reads = true,
        users = true,
        text = "Shows until when administrators see senders and subjects.")
public record ShowConsent(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<Consent> {
    @Override
    public Audit audit() {
        return Audit.of("show-consent").withAccount(account);
    }

    @Override
    public Consent run(Services on) {
        return new Consent(on.get(SupportConsent.class).until(on.accounts().find(account)));
    }

    @Override
    public void print(Consent consent, Output out) {
        consent.print(out);
    }
}
