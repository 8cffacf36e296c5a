package io.culver.transfer.mailfile;

import io.culver.model.Octets;
import io.culver.model.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** The hash that identifies a message's content. The mailbox service stores the same hash. */
public final class ContentDigest {
    private ContentDigest() {}

    /** SHA-256 in hexadecimal. */
    public static String of(Octets octets) {
        MessageDigest sha256 = Sha256.create();
        sha256.update(octets.shared());
        return HexFormat.of().formatHex(sha256.digest());
    }

    static String of(Path file) throws IOException {
        try (var in = new DigestInputStream(Files.newInputStream(file), Sha256.create())) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }
}
