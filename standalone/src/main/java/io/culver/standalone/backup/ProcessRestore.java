package io.culver.standalone.backup;

import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.storage.embedded.BackupCheck;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.storage.embedded.EmbeddedRestore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Restores the backup of an embedded store.
 *
 * @param store the directory to create
 */
public record ProcessRestore(
        Path backup, Path store, EncryptionConfig encryption, Progress progress) {
    /**
     * Checks everything before it changes anything.
     *
     * @return the number of accounts for which the later backup has no key
     */
    public long run(Optional<LaterKeys.Source> keysFrom) throws IOException, InterruptedException {
        var files = new EmbeddedRestore(backup, store);
        files.requireRoom();
        progress.step("checking the backup");
        new BackupCheck(backup).run();
        if (keysFrom.isEmpty()) {
            try (BackupKeys own = BackupKeys.ofEmbedded(backup)) {
                MasterKeysFile.require(
                        own.rows().soundChain().map(KeyChain::needed).orElse(List.of()),
                        encryption);
            }
            files.run(_ -> {});
            return 0;
        }
        var closed = new AtomicLong();
        try (LaterKeys later = LaterKeys.open(keysFrom.get(), backup, encryption, progress)) {
            files.run(copy -> {
                try (Store opened = EmbeddedStore.open(EmbeddedConfig.in(copy), encryption)) {
                    closed.set(later.giveTo(opened, progress));
                }
            });
        }
        return closed.get();
    }
}
