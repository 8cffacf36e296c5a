package io.culver.node.feature.standby.rescue;

import io.culver.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The SHA-256 of a message without the Received field that Culver has added, which differs with
 * each delivery. RFC 5321 §4.4
 */
final class DeliveryDigest {
    /** A filter may have put fields before it. */
    private static final Pattern TRACE =
            Pattern.compile("(?md)^Delivered-To: .*\n(Received: from .*\n\tby .*\n\tfor <.*\n)");

    private final MessageDigest digest = Sha256.create();
    private boolean isBegun;

    void add(byte[] chunk) {
        int rest = 0;
        if (!isBegun) {
            String text = new String(chunk, StandardCharsets.ISO_8859_1);
            int end = text.indexOf("\r\n\r\n");
            Matcher trace = TRACE.matcher(text).region(0, end < 0 ? text.length() : end + 2);
            if (trace.find()) {
                digest.update(chunk, 0, trace.start(1));
                rest = trace.end(1);
            }
        }
        isBegun = true;
        digest.update(chunk, rest, chunk.length - rest);
    }

    String finish() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
