package io.culver.standalone.operator;

import io.culver.storage.codec.SealingKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** A file of master keys, of which each command gets a safe copy. It begins with the key 1. */
final class MasterKeyFile {
    private final Path file;
    private final List<Integer> numbers = new ArrayList<>();
    private int last;

    MasterKeyFile(Path file) throws IOException {
        this.file = file;
        addKey();
    }

    /** As a line of the file. */
    static String key(int number) {
        return Base64.getEncoder().encodeToString(ByteBuffer.allocate(32).putInt(number).array());
    }

    static String fingerprint(int number) {
        return new SealingKey(Base64.getDecoder().decode(key(number))).fingerprint();
    }

    /** Puts a new key first. */
    void addKey() throws IOException {
        last++;
        set(Stream.concat(Stream.of(last), numbers.stream()).toList());
    }

    void set(List<Integer> keys) throws IOException {
        numbers.clear();
        numbers.addAll(keys);
        Files.move(
                Files.write(
                        Path.of(file + ".new"), numbers.stream().map(MasterKeyFile::key).toList()),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    List<Integer> numbers() {
        return List.copyOf(numbers);
    }

    /** The settings of a site with this file, and further ones. */
    String[] settings(boolean encryptsNewStore, String... more) {
        return Stream.concat(
                        Stream.of(
                                "mailbox.master-keys=" + file,
                                "mailbox.encrypt-new-store=" + encryptsNewStore),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    /** The same with only the file, as most sites have it. */
    String[] only() {
        return new String[] {"mailbox.master-keys=" + file};
    }

    private Path copy() {
        try {
            return Files.copy(file, Path.of(file + ".copy"), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String enable() {
        return "encryption enable --safe-copy=" + copy();
    }

    String rotate() {
        return "encryption rotate --safe-copy=" + copy();
    }

    /**
     * Enables encryption, or else rotates to a new key. The file keeps the old ones, as any backup
     * may be restored.
     */
    String nextCommand(Site site) throws IOException {
        if (site.must("encryption status --summary").contains("encryption: off")) {
            return enable();
        }
        addKey();
        return rotate();
    }
}
