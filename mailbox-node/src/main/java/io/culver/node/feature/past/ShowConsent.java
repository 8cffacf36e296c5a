package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account consent show",
        audit = "show-consent",
        right = Right.MAIL,
        reads = true,
        users = true,
        text = "Shows until when administrators see senders and subjects.")
public record ShowConsent(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<PastTopic, Consent> {
    @Override
    public Consent run(Call<PastTopic> on) {
        return new Consent(on.topic().consent().until(on.accounts().find(account)));
    }

    @Override
    public void print(Consent consent, Output out) {
        consent.print(out);
    }
}
