package io.culver.lmtp.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.sieve.SieveLanguage;

/** Any text is a script, or has an error. RFC 5228 §8 */
public final class ScriptFuzz {
    private ScriptFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        var _ = new SieveLanguage().error(new String(octets, UTF_8));
    }
}
