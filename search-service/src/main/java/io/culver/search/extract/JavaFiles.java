package io.culver.search.extract;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Finds the files of a Java program, which its sandbox must let it read. */
final class JavaFiles {
    private JavaFiles() {}

    /** Each path is a file, or a directory with everything in it. Some may not exist. */
    static List<Path> of(Path javaHome, String classPath) throws IOException {
        List<Path> files = new ArrayList<>(List.of(javaHome));
        // Distributions move parts of Java to /etc and /usr/share, and leave links.
        files.addAll(links(javaHome.resolve("conf")));
        files.addAll(links(javaHome.resolve("lib")));
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            files.add(path);
            if (Files.isRegularFile(path)) {
                files.addAll(namedInManifest(path));
            }
        }
        return files;
    }

    private static List<Path> links(Path tree) throws IOException {
        if (!Files.exists(tree)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(tree)) {
            return all.filter(Files::isSymbolicLink).toList();
        }
    }

    private static List<Path> namedInManifest(Path jar) throws IOException {
        URI location = jar.toRealPath().toUri();
        try (var file = new JarFile(jar.toFile(), false)) {
            return Optional.ofNullable(file.getManifest())
                    .map(it -> it.getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
                    .stream()
                    .flatMap(it -> Stream.of(it.split(" ", -1)))
                    .filter(it -> !it.isEmpty())
                    .map(it -> Path.of(location.resolve(it)))
                    .toList();
        }
    }
}
