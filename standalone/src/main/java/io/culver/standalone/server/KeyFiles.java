package io.culver.standalone.server;

import io.culver.standalone.config.ConfigurationException;
import io.culver.storage.codec.SealingKeys;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/** Reads the operator's files of keys. */
final class KeyFiles {
    private KeyFiles() {}

    /**
     * @param file empty for no keys
     */
    static SealingKeys read(String setting, String file) {
        try {
            List<String> lines = file.isEmpty() ? List.of() : Files.readAllLines(Path.of(file));
            return SealingKeys.parse(lines, new SecureRandom());
        } catch (NoSuchFileException | AccessDeniedException e) {
            String cause = e instanceof NoSuchFileException ? "does not exist" : "may not be read";
            throw new ConfigurationException("%s: %s %s".formatted(setting, file, cause), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException(
                    "%s: %s does not have keys of 32 octets in base64 (%s)"
                            .formatted(setting, file, e.getMessage()),
                    e);
        }
    }
}
