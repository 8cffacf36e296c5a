package io.culver.testkit.cassandra;

import io.culver.testkit.Compilers;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The temporary directory of a Cassandra process: configuration, data and log. */
record NodeDirectory(Path path) {
    private static final List<String> RESOURCES = List.of("jvm17.options", "logback-cassandra.xml");
    private static final int LOG_TAIL_LINES = 60;
    private static final String SERVER = "cassandra-all-";

    /** A Java agent that Cassandra needs to measure its memtables. */
    private static final String MEMORY_METER = "jamm-";

    /**
     * The superclass of nodetool's command {@code sjk}, from a library that the class path lacks.
     */
    private static final String MISSING = "org.gridkit.jvmtool.cli.CommandLauncher";

    static NodeDirectory create() {
        try {
            return new NodeDirectory(Files.createTempDirectory("culver-cassandra-"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a directory for Cassandra", e);
        }
    }

    void writeConfiguration(CassandraYaml yaml) {
        try {
            Files.writeString(path.resolve("cassandra.yaml"), yaml.text());
            for (String resource : RESOURCES) {
                Files.write(path.resolve(resource), read(resource));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + path, e);
        }
    }

    /**
     * The command that starts Cassandra. {@code testkit/cassandra/pom.xml} makes its class path.
     *
     * @param options override those of {@code jvm17.options}
     */
    ProcessBuilder command(Path jdk, List<String> options) {
        List<String> command = new ArrayList<>();
        command.add(jdk.resolve("bin/java").toString());
        command.add("@" + path.resolve("jvm17.options"));
        command.addAll(options);
        command.addAll(
                List.of(
                        "-javaagent:" + jar(MEMORY_METER),
                        "-Dcassandra.config=" + path.resolve("cassandra.yaml").toUri(),
                        "-Dcassandra.storagedir=" + path,
                        "-Dcassandra.logdir=" + path,
                        "-Dlogback.configurationFile=" + path.resolve("logback-cassandra.xml"),
                        "-Djava.io.tmpdir=" + path,
                        "-cp",
                        classpath(),
                        "org.apache.cassandra.service.CassandraDaemon"));
        return new ProcessBuilder(command)
                .directory(path.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    }

    /** The command that runs nodetool, which keeps its history in this directory. */
    List<String> nodetool() throws IOException {
        return tool("org.apache.cassandra.tools.NodeTool");
    }

    /** The command that runs one of Cassandra's tools. */
    List<String> tool(String mainClass) throws IOException {
        return List.of(
                Jdk17.home().resolve("bin/java").toString(),
                "@" + path.resolve("jvm17.options"),
                Compilers.OPTION,
                "-Duser.home=" + path,
                "-Dlogback.configurationFile=" + path.resolve("logback-cassandra.xml"),
                "-cp",
                classpath() + File.pathSeparator + placeholder(),
                mainClass);
    }

    /** A jar with an empty {@link #MISSING}: nodetool loads all commands before it runs one. */
    private Path placeholder() throws IOException {
        Path jar = path.resolve("placeholder.jar");
        if (Files.notExists(jar)) {
            try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
                out.putNextEntry(new ZipEntry(MISSING.replace('.', '/') + ".class"));
                out.write(
                        ClassFile.of()
                                .build(
                                        ClassDesc.of(MISSING),
                                        empty ->
                                                empty.withVersion(ClassFile.JAVA_17_VERSION, 0)
                                                        .withFlags(ClassFile.ACC_PUBLIC)));
            }
        }
        return jar;
    }

    /** The release of Cassandra, from the name of its jar. */
    static String version() {
        String name = Path.of(jar(SERVER)).getFileName().toString();
        return name.substring(SERVER.length(), name.lastIndexOf('.'));
    }

    static String classpath() {
        return new String(read("cassandra.classpath"), StandardCharsets.UTF_8).strip();
    }

    /** The path of the jar whose name begins with {@code name}. */
    private static String jar(String name) {
        return Stream.of(classpath().split(File.pathSeparator))
                .filter(jar -> Path.of(jar).getFileName().toString().startsWith(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("no " + name + " in Cassandra's class path"));
    }

    String logTail() {
        try {
            List<String> lines = Files.readAllLines(log());
            return String.join(
                    "\n", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }

    void delete() {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("cannot delete " + path + ": " + e.getMessage());
        }
    }

    private Path log() {
        return path.resolve("cassandra.log");
    }

    private static byte[] read(String resource) {
        try (InputStream in = NodeDirectory.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException(
                        resource + " is not on the class path: build testkit/cassandra first");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource, e);
        }
    }
}
