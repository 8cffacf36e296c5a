package io.culver.transfer.mailfile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Any line that may begin a message of an mbox can be read. RFC 4155 */
public final class FromLineFuzz {
    private FromLineFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        FromLine line = FromLine.parse(new String(octets, ISO_8859_1));
        var _ = line.hasAddress();
        var _ = line.beginsWithSender();
    }
}
