package io.culver.search.extract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a worker may read of Java and Culver. */
class JavaFilesTest {
    @Test
    void findsLinkedPartsOfJavaAndTheJarsOfAManifestButNotTheirDirectory(@TempDir Path temporary)
            throws IOException {
        Path root = Files.createDirectory(temporary.toRealPath().resolve("my programs"));
        Path java = root.resolve("java");
        Path link = Files.createDirectories(java.resolve("lib")).resolve("jvm.cfg");
        Files.createSymbolicLink(link, root.resolve("etc/jvm.cfg"));
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "lib/a.jar  lib/b.jar");
        Path jar = root.resolve("culver.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();

        assertEquals(
                List.of(java, link, jar, root.resolve("lib/a.jar"), root.resolve("lib/b.jar")),
                JavaFiles.of(java, jar.toString()));
    }
}
