package io.culver.faults.nemesis;

import io.culver.model.MailException;
import io.culver.node.admin.encryption.EnableEncryption;
import io.culver.node.admin.encryption.RotateKeys;
import io.culver.node.admin.encryption.SafeCopy;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.storage.codec.SealingKey;
import io.culver.storage.codec.SealingKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/** The file of master keys that the processes of a storm share. */
final class StormKeys {
    /** A node may have yet to notice that another one is ready again. */
    private static final int ATTEMPTS = 60;

    private final Path file;
    private final SecureRandom random = new SecureRandom();
    private final List<String> keys = new ArrayList<>();
    private boolean isEnabled;

    StormKeys(Path file) throws IOException {
        this.file = file;
        addKey();
    }

    private void addKey() throws IOException {
        byte[] key = new byte[SealingKey.OCTETS];
        random.nextBytes(key);
        keys.addFirst(Base64.getEncoder().encodeToString(key));
        Files.move(
                Files.write(file.resolveSibling("new-keys"), keys),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Lines for the configuration file, below {@code culver}. */
    String configuration() {
        return "  mailbox.master-keys: %s\n  cassandra.encryption-delay: 0s\n".formatted(file);
    }

    /** Enables encryption, or else rotates to a new key. Returns which. */
    String next(Supplier<AdministrationClient> administration)
            throws IOException, InterruptedException {
        if (isEnabled) {
            addKey();
        }
        SafeCopy copy = SafeCopy.of(SealingKeys.parse(keys, random));
        for (int attempt = 1; ; attempt++) {
            try (AdministrationClient client = administration.get()) {
                return run(new OperationsClient(client.channel()), copy);
            } catch (MailException failure) {
                if (!failure.isTemporary() || attempt == ATTEMPTS) {
                    throw failure;
                }
                FaultContext.sleep(Duration.ofSeconds(1));
            }
        }
    }

    private String run(OperationsClient operations, SafeCopy copy) throws IOException {
        long failed =
                isEnabled
                        ? operations.run(new RotateKeys(copy)).failed()
                        : operations.run(new EnableEncryption(copy, false)).failed();
        if (failed > 0) {
            throw new IOException(failed + " data keys are lost");
        }
        String done = isEnabled ? "rotated" : "enabled";
        isEnabled = true;
        return done;
    }
}
