package io.culver.standalone.past;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Saves a data directory as a ZIP file, without RocksDB's text logs. */
public final class FolderArchive {
    private FolderArchive() {}

    static void pack(Path folder, Path archive) throws IOException {
        Files.deleteIfExists(archive);
        try (FileSystem zip = open(archive, Map.of("create", "true"))) {
            copy(folder, zip.getPath("/"));
        }
    }

    public static void unpack(Path archive, Path folder) throws IOException {
        try (FileSystem zip = open(archive, Map.of())) {
            copy(zip.getPath("/"), folder);
        }
    }

    private static FileSystem open(Path archive, Map<String, String> options) throws IOException {
        return FileSystems.newFileSystem(URI.create("jar:" + archive.toUri()), options);
    }

    private static boolean isLog(Path file) {
        return String.valueOf(file.getFileName()).startsWith("LOG");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(file -> !isLog(file)).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }
}
