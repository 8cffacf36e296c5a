package io.culver.testkit.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the files that this process has open, also those without a name. Needs Linux. */
public final class OpenFiles {
    private OpenFiles() {}

    /** What the disk has of each open file below this directory, as ISO 8859-1. */
    public static List<String> below(Path directory) {
        List<String> contents = new ArrayList<>();
        try (Stream<Path> handles = Files.list(Path.of("/proc/self/fd"))) {
            for (Path handle : handles.toList()) {
                try {
                    Path file = Files.readSymbolicLink(handle);
                    if (file.startsWith(directory)) {
                        String content = Files.readString(handle, StandardCharsets.ISO_8859_1);
                        // The handle may have been given to another file meanwhile.
                        if (Files.readSymbolicLink(handle).equals(file)) {
                            contents.add(content);
                        }
                    }
                } catch (IOException _) {
                    // It has been closed.
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }
}
