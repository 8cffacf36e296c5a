package io.culver.standalone.past;

import io.culver.standalone.whole.CulverProcess;
import io.culver.storage.codec.SealingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An encrypted site whose operator follows the guide. It keeps no copy of its keys. */
final class KeyedSite implements AutoCloseable {
    final PastSite site;

    private final Path keys;
    private Optional<CulverProcess> process = Optional.empty();

    KeyedSite(Path folder, String name, Path credentialKeys, Map<String, Object> more)
            throws IOException {
        keys = Files.write(folder.resolve(name + "-master-keys"), List.of(newKey()));
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("mailbox.master-keys", keys.toString());
        settings.put("mailbox.credential-keys", credentialKeys.toString());
        settings.put("mailbox.encrypt-new-store", true);
        site = new PastSite(folder, name, settings);
    }

    static String newKey() {
        byte[] key = new byte[SealingKey.OCTETS];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    /** With this version. */
    void restart() throws IOException, InterruptedException {
        if (process.isPresent()) {
            process.get().stop();
        }
        close();
        process = Optional.of(site.start());
    }

    void rotate() throws IOException, InterruptedException {
        Files.writeString(keys, newKey() + "\n" + Files.readString(keys));
        Path copy = Files.copy(keys, Path.of(keys + ".copy"));
        site.run("encryption", "rotate", "--safe-copy=" + copy);
        Files.delete(copy);
    }

    void backUp() throws IOException, InterruptedException {
        site.run(
                "backup",
                Files.createTempDirectory(keys.getParent(), "backups").resolve("store").toString());
    }

    /** Then destroys the old key, also in the memory of the process. */
    void retire() throws IOException, InterruptedException {
        List<String> lines = Files.readAllLines(keys);
        var old = new SealingKey(Base64.getDecoder().decode(lines.getLast()));
        site.run("encryption", "retire", old.fingerprint());
        Files.write(keys, List.of(lines.getFirst()));
        restart();
    }

    @Override
    public void close() {
        process.ifPresent(CulverProcess::close);
        process = Optional.empty();
    }
}
