package io.culver.node.admin.login;

import io.culver.accounts.credential.OneTimeCode;
import io.culver.node.frame.api.TextValue;

/** The seed of one-time codes in Base32, as users type it into an authenticator app. */
public record Seed(String value) implements TextValue {
    public Seed {
        var _ = OneTimeCode.parseSeed(value);
    }

    @Override
    public String toString() {
        return "***";
    }
}
