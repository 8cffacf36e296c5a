package io.culver.standalone.backup;

import io.culver.file.Presence;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.node.admin.encryption.EncryptionStart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The file {@code MASTER-KEYS}: the fingerprints of the master keys that a backup of an encrypted
 * store needs. It has no key.
 */
final class MasterKeysFile {
    private static final String FILE = "MASTER-KEYS";

    private MasterKeysFile() {}

    /**
     * Adds the keys that the store needs now. To be called before and after the snapshots, as a
     * rotation may run meanwhile.
     */
    static void extend(Path backup, Optional<KeyChain> chain) {
        try {
            if (chain.isPresent()) {
                Set<String> all = new LinkedHashSet<>(read(backup));
                all.addAll(chain.get().needed());
                PrivateFiles.write(backup.resolve(FILE), String.join("\n", all) + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty for the backup of a plain store. */
    static List<String> read(Path backup) throws IOException {
        Path file = backup.resolve(FILE);
        return Presence.exists(file)
                ? Files.readAllLines(file, StandardCharsets.ISO_8859_1)
                : List.of();
    }

    /** Fails, and names the fingerprints, unless these keys open the backup. */
    static void requireKeys(Path backup, EncryptionConfig encryption) throws IOException {
        require(read(backup), encryption);
    }

    /** The same for the fingerprints that a backup needs. */
    static void require(List<String> needed, EncryptionConfig encryption) {
        EncryptionStart.requireForBackup(needed, encryption.keys().inFile(), "the backup");
    }
}
