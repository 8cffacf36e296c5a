package io.culver.node.admin.keys;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;

/** Changes no data but the {@link KeyRecord}. */
@Description(
        name = "cluster forget-key",
        audit = "forget-key",
        right = Right.SYSTEM,
        atStandby = true,
        text = {
            "Ends the reports of a missing key that is lost for good, or that nothing needs any more.",
            "Whatever it has encrypted stays unreadable without it."
        })
public record ForgetKey(
        @Argument(
                        label = "FINGERPRINT",
                        text =
                                "Of the key, as 'cluster check' or 'serve --check --with-store' prints it.")
                String fingerprint)
        implements Operation<KeyTopic, ForgetKey.ForgottenKey> {
    public static final String PATTERN = KeyRecord.FINGERPRINT + "|" + KeyTopic.UNKNOWN;

    public ForgetKey {
        if (!fingerprint.matches(PATTERN)) {
            throw new WrongUsage("FINGERPRINT must be 16 hexadecimal digits, or 'unknown'");
        }
    }

    /** Whether the store has needed the key until now. */
    public record ForgottenKey(boolean wasNeeded) {}

    @Override
    public ForgottenKey run(Call<KeyTopic> on) {
        return new ForgottenKey(on.topic().forget(fingerprint));
    }

    @Override
    public void print(ForgottenKey result, Output out) {
        out.line(
                "%s",
                result.wasNeeded()
                        ? "the key is forgotten; other nodes follow within a minute"
                        : "the store has no record of this key");
    }
}
