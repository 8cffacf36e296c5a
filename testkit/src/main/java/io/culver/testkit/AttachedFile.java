package io.culver.testkit;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.SplittableRandom;

/** Messages whose second part is a file in base64 that does not compress. */
public final class AttachedFile {
    private AttachedFile() {}

    /** The same size gives the same message. */
    public static byte[] of(int octets) {
        byte[] file = new byte[octets];
        new SplittableRandom(octets).nextBytes(file);
        return """
        Subject: %s
        Content-Type: multipart/mixed; boundary=b

        --b

        Here it is.
        --b
        Content-Type: application/octet-stream
        Content-Transfer-Encoding: base64

        %s
        --b--
        """
                .replace("\n", "\r\n")
                .formatted(octets, Base64.getMimeEncoder().encodeToString(file))
                .getBytes(StandardCharsets.US_ASCII);
    }
}
