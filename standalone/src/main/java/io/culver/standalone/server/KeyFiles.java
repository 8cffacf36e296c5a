package io.culver.standalone.server;

import io.culver.standalone.config.ConfigurationException;
import io.culver.storage.codec.SealingKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;

/** Reads the operator's files of keys and secrets, as any editor saves them. */
public final class KeyFiles {
    /** More than the keys and comments of a century. */
    private static final int OCTETS_MAX = 1 << 20;

    private KeyFiles() {}

    /**
     * @param file empty for no keys
     */
    static SealingKeys read(String setting, String file) {
        if (file.isEmpty()) {
            return SealingKeys.none();
        }
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return read(in);
        } catch (NoSuchFileException | AccessDeniedException e) {
            String cause = e instanceof NoSuchFileException ? "does not exist" : "may not be read";
            throw new ConfigurationException("%s: %s %s".formatted(setting, file, cause), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException(
                    "%s: %s: %s".formatted(setting, file, e.getMessage()), e);
        }
    }

    /** Fails as {@link SealingKeys#parse}. */
    public static SealingKeys read(InputStream in) throws IOException {
        byte[] octets = in.readNBytes(OCTETS_MAX + 1);
        if (octets.length > OCTETS_MAX) {
            throw new IllegalArgumentException("it is too large for a file of keys");
        }
        // Windows PowerShell writes UTF-16, with a byte order mark. UTF-8 has neither octet.
        boolean isUtf16 = octets.length > 0 && (octets[0] & 0xFE) == 0xFE;
        var text = new String(octets, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return SealingKeys.parse(text.lines().toList(), new SecureRandom());
    }

    /** The text of a file with one password. It has no comments: a password may begin with #. */
    static String secret(Path file) throws IOException {
        return Files.readString(file).replaceFirst("^\uFEFF", "");
    }
}
