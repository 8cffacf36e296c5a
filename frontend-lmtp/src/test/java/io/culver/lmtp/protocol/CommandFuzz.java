package io.culver.lmtp.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Any line is a command, or is refused. RFC 5321 §4.1.2 */
public final class CommandFuzz {
    private CommandFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        try {
            var _ = CommandParser.parse(new String(octets, UTF_8));
        } catch (RefusedException _) {
            // The client gets its reply.
        }
    }
}
