package io.culver.testkit.cassandra;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * The programs that an operator of Cassandra has, as scripts for nodes of tests: {@code ssh} runs a
 * line on this machine with the {@code nodetool} of the named node.
 *
 * @param directory gets the scripts
 */
public record OperatorPrograms(Path directory) {

    /** The directory with the scripts, for PATH. */
    public Path bin() {
        return directory.resolve("bin");
    }

    /** Writes {@code ssh} for these nodes, which must be {@link NodeSetting#managed}. */
    public void reach(List<CassandraProcess> nodes) throws IOException {
        for (CassandraProcess node : nodes) {
            tool(
                    directory.resolve(node.address()).resolve("nodetool"),
                    node.tool("org.apache.cassandra.tools.NodeTool"),
                    "--port " + node.managementPort());
        }
        script(
                bin().resolve("ssh"),
                "#!/bin/sh\nPATH=\"%s/${1#*@}:$PATH\" exec sh -c \"$2\"\n".formatted(directory));
    }

    /** Writes {@code sstableloader} for the cluster of this node. */
    public void loadInto(CassandraProcess node) throws IOException {
        tool(
                bin().resolve("sstableloader"),
                node.tool("org.apache.cassandra.tools.BulkLoader"),
                "--storage-port " + node.storagePort());
    }

    /**
     * Lays out Cassandra's jars as an installation has them, writes {@code java}, and returns the
     * home.
     */
    public Path install() throws IOException {
        Path lib = Files.createDirectories(directory.resolve("cassandra/lib"));
        for (String jar : NodeDirectory.classpath().split(File.pathSeparator, -1)) {
            Files.copy(Path.of(jar), lib.resolve(Path.of(jar).getFileName()));
        }
        script(
                bin().resolve("java"),
                "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(Jdk17.home().resolve("bin/java")));
        return directory.resolve("cassandra");
    }

    /** The first run of a tool records its classes, with which it starts in half the time. */
    private static void tool(Path file, List<String> command, String options) throws IOException {
        List<String> words = command.stream().map(it -> "'" + it + "'").toList();
        script(
                file,
                """
                #!/bin/sh
                classes="-XX:SharedArchiveFile=$0.jsa"
                ! mkdir "$0.first" 2>/dev/null || classes="-XX:ArchiveClassesAtExit=$0.part"
                %s "$classes" -Xshare:auto '-Xlog:cds*=off' %s "$@"
                status=$?
                case "$classes" in *.part) mv "$0.part" "$0.jsa" ;; esac
                exit $status
                """
                        .formatted(
                                words.getFirst(),
                                String.join(" ", words.subList(1, words.size())) + " " + options));
    }

    /** Writes a program. */
    public static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
