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
        name = "account consent give",
        audit = "give-consent",
        right = Right.MAIL,
        users = true,
        text = {
            "Lets administrators see senders and subjects for a day. A consent that lasts is not prolonged.",
            "Only the user can do this, or the operator when the user has asked for it."
        })
public record GiveConsent(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<PastTopic, Consent> {
    @Override
    public Consent run(Call<PastTopic> on) {
        return new Consent(Optional.of(on.topic().consent().give(Consent.ownAccount(account, on))));
    }

    @Override
    public void print(Consent consent, Output out) {
        consent.print(out);
    }
}
