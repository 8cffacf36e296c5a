package io.culver.standalone.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Cassandra as it is installed on this machine.
 *
 * @param home has its jars, there or in {@code lib}
 * @param java the Java program that this version of Cassandra runs on
 */
public record CassandraProgram(Path home, String java) {
    /** The packages of the JDK that Cassandra 5.0 reaches into. */
    private static final List<String> OPENED =
            List.of(
                    "java.base/java.io",
                    "java.base/java.lang",
                    "java.base/java.lang.module",
                    "java.base/java.lang.ref",
                    "java.base/java.lang.reflect",
                    "java.base/java.util",
                    "java.base/jdk.internal.loader",
                    "java.base/jdk.internal.math",
                    "java.base/jdk.internal.misc",
                    "java.base/jdk.internal.module",
                    "java.base/jdk.internal.ref",
                    "java.base/jdk.internal.reflect",
                    "java.base/sun.nio.ch",
                    "java.management.rmi/com.sun.jmx.remote.internal.rmi",
                    "java.rmi/sun.rmi.registry",
                    "java.rmi/sun.rmi.server",
                    "java.sql/java.sql",
                    "jdk.management/com.sun.management.internal",
                    "jdk.unsupported/sun.misc");

    /** Cassandra measures its memtables with this agent. */
    Path agent() throws IOException {
        Path lib = home.resolve("lib");
        try (Stream<Path> jars = Files.isDirectory(lib) ? Files.list(lib) : Stream.of()) {
            return jars.filter(it -> String.valueOf(it.getFileName()).matches("jamm-.*\\.jar"))
                    .findFirst()
                    .orElseThrow(() ->
                            new BackupException(
                                    "Cassandra is not installed in %s: give its directory by --cassandra",
                                    home))
                    .toAbsolutePath();
        }
    }

    /** Whether it is 4.1, by the name of its jar. */
    boolean isVersion4() throws IOException {
        for (Path place : List.of(home, home.resolve("lib"))) {
            try (Stream<Path> jars = Files.list(place)) {
                if (jars.anyMatch(
                        it ->
                                String.valueOf(it.getFileName())
                                        .matches(
                                                "(apache-cassandra|cassandra-all)-4\\..*\\.jar"))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * The command that runs a node with these options of the JVM, and none of the installed ones.
     */
    List<String> command(List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(java, "-javaagent:" + agent()));
        OPENED.forEach(it -> command.add("--add-opens=" + it + "=ALL-UNNAMED"));
        command.addAll(options);
        Path jars = home.toAbsolutePath();
        command.addAll(
                List.of(
                        "-cp",
                        jars + "/*" + File.pathSeparator + jars + "/lib/*",
                        "org.apache.cassandra.service.CassandraDaemon"));
        return command;
    }
}
