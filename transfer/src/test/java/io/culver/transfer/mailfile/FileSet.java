package io.culver.transfer.mailfile;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Files that a test writes into a directory or an archive. */
final class FileSet {
    private final Map<String, byte[]> files = new LinkedHashMap<>();

    FileSet with(String path, String text) {
        return with(path, text.getBytes(StandardCharsets.UTF_8));
    }

    FileSet with(String path, byte[] octets) {
        files.put(path, octets);
        return this;
    }

    /** A message with this subject. */
    static String mail(String subject) {
        return "From: Ann <ann@example.org>\nSubject: " + subject + "\n\nHello.\n";
    }

    /** An mbox file with messages of these subjects. */
    static String mbox(String... subjects) {
        var text = new StringBuilder();
        for (String subject : subjects) {
            text.append("From ann@example.org Mon Sep  7 10:00:00 2020\n")
                    .append(mail(subject))
                    .append('\n');
        }
        return text.toString();
    }

    Path in(Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            if (file.getKey().endsWith("/")) {
                Files.createDirectories(path);
            } else {
                Files.createDirectories(Optional.ofNullable(path.getParent()).orElse(folder));
                Files.write(path, file.getValue());
            }
        }
        return folder;
    }

    byte[] zip() throws IOException {
        return zip(_ -> {});
    }

    byte[] zip(Consumer<ZipArchiveOutputStream> settings) throws IOException {
        var octets = new ByteArrayOutputStream();
        try (var zip = new ZipArchiveOutputStream(octets)) {
            settings.accept(zip);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putArchiveEntry(new ZipArchiveEntry(file.getKey()));
                zip.write(file.getValue());
                zip.closeArchiveEntry();
            }
        }
        return octets.toByteArray();
    }

    void tar(OutputStream out) throws IOException {
        try (var tar = new TarArchiveOutputStream(out, "UTF-8")) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                var entry = new TarArchiveEntry(file.getKey(), true);
                entry.setSize(file.getValue().length);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
    }
}
