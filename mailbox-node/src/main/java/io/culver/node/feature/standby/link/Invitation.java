package io.culver.node.feature.standby.link;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets one standby join a primary. Each part has 64 hexadecimal digits. */
public record Invitation(String installation, String fingerprint, String secret) {
    private static final Pattern FORM =
            Pattern.compile(
                    "culver-invitation-1\\.([0-9a-f]{64})\\.([0-9a-f]{64})\\.([0-9a-f]{64})");

    /**
     * Finds it in a text, which an editor or a mail program may have wrapped. Fails with {@code
     * INVALID}.
     */
    public static Invitation parse(String text) {
        Matcher parts = FORM.matcher(text.replaceAll("[\\s\\x00]", ""));
        if (!parts.find()) {
            throw new MailException(
                    MailError.INVALID,
                    "The file has no whole invitation: give it what 'culver site add' has printed");
        }
        return new Invitation(parts.group(1), parts.group(2), parts.group(3));
    }

    public Secret text() {
        return Secret.of(
                String.join(".", "culver-invitation-1", installation, fingerprint, secret));
    }

    public static String newPart(RandomGenerator random) {
        var octets = new byte[32];
        random.nextBytes(octets);
        return HexFormat.of().formatHex(octets);
    }

    public static String hash(String secret) {
        return HexFormat.of()
                .formatHex(Sha256.create().digest(secret.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "***";
    }
}
