package io.culver.testkit.bucket;

import io.culver.testkit.Compilers;
import io.culver.testkit.net.ReservedPort;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** A real S3 server as a child process, which ends with this JVM at the latest. */
public final class S3Process implements S3Server {
    private static final String HOST = "127.0.0.1";
    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Path directory;
    private final int port;
    private final Process process;
    private final Thread shutdownHook;

    private S3Process(Path directory, int port, List<String> command) throws IOException {
        this.directory = directory;
        this.port = port;
        process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
        shutdownHook = new Thread(this::killAndDelete);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /**
     * S3Proxy, with a file for each object. {@code testkit/s3proxy/pom.xml} makes its class path.
     */
    public static S3Process s3proxy() throws IOException {
        Path directory = Files.createTempDirectory("culver-s3proxy-");
        int port = ReservedPort.next();
        Files.createDirectories(directory.resolve("data").resolve(BUCKET));
        Path properties =
                Files.writeString(
                        directory.resolve("s3proxy.conf"),
                        String.join(
                                "\n",
                                "s3proxy.endpoint=http://" + HOST + ":" + port,
                                "s3proxy.authorization=aws-v4",
                                "s3proxy.identity=" + ACCESS_KEY,
                                "s3proxy.credential=" + SECRET_KEY,
                                "jclouds.provider=filesystem-nio2",
                                "jclouds.identity=local",
                                "jclouds.credential=local",
                                "jclouds.filesystem.basedir=" + directory.resolve("data")));
        String classes;
        try (InputStream in =
                Objects.requireNonNull(
                        S3Process.class.getResourceAsStream("s3proxy.classpath"),
                        "build testkit/s3proxy first")) {
            classes = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
        var server =
                new S3Process(
                        directory,
                        port,
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                Compilers.OPTION,
                                "-Xmx256m",
                                "-cp",
                                classes,
                                "org.gaul.s3proxy.Main",
                                "--properties",
                                properties.toString()));
        server.await("GET", port, "/", _ -> true);
        return server;
    }

    /** Whether SeaweedFS's program {@code weed} is on the path. */
    public static boolean hasSeaweedFs() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(it -> Files.isExecutable(Path.of(it, "weed")));
    }

    /** SeaweedFS: its master, a volume server, a filer and the S3 gateway in one process. */
    public static S3Process seaweedFs() throws IOException {
        Path directory = Files.createTempDirectory("culver-seaweedfs-");
        int port = ReservedPort.next();
        int filer = ReservedPort.next();
        Path users =
                Files.writeString(
                        directory.resolve("users.json"),
                        """
                        {"identities": [{"name": "culver", "actions": ["Read", "Write", "List"],
                          "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                        """
                                .formatted(ACCESS_KEY, SECRET_KEY));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "weed",
                                "-logdir=" + directory,
                                "server",
                                "-s3",
                                "-ip=" + HOST,
                                "-ip.bind=" + HOST,
                                "-s3.ip.bind=" + HOST,
                                "-dir=" + Files.createDirectory(directory.resolve("data")),
                                "-master.telemetry=false",
                                "-master.volumeSizeLimitMB=1024",
                                "-master.peers=none",
                                "-volume.max=32",
                                "-s3.port.iceberg=0",
                                "-s3.config=" + users,
                                "-s3.port=" + port,
                                "-filer.port=" + filer,
                                "-s3.localSocket=" + directory.resolve("s3.sock"),
                                "-filer.localSocket=" + directory.resolve("filer.sock")));
        for (String option :
                List.of(
                        "master.port",
                        "master.port.grpc",
                        "volume.port",
                        "volume.port.grpc",
                        "filer.port.grpc",
                        "s3.port.grpc")) {
            command.add("-" + option + "=" + ReservedPort.next());
        }
        var server = new S3Process(directory, port, command);
        server.await(
                "POST", filer, "/buckets/" + BUCKET + "/", status -> status < 300 || status == 409);
        server.await("GET", port, "/", _ -> true);
        return server;
    }

    private void await(String method, int at, String path, IntPredicate isReady)
            throws IOException {
        long end = System.nanoTime() + START.toNanos();
        var request =
                HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + at + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .timeout(START)
                        .build();
        try (HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .build()) {
            while (process.isAlive() && System.nanoTime() < end) {
                try {
                    if (isReady.test(
                            client.send(request, HttpResponse.BodyHandlers.discarding())
                                    .statusCode())) {
                        return;
                    }
                } catch (IOException _) {
                    // It does not listen yet.
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    break;
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
        String log = Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
        close();
        throw new IOException("the S3 server did not start:\n" + log);
    }

    @Override
    public URI endpoint() {
        return URI.create("http://" + HOST + ":" + port);
    }

    /** The directory in which it stores everything. */
    public Path data() {
        return directory.resolve("data");
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
        killAndDelete();
    }

    private void killAndDelete() {
        var _ = process.destroyForcibly().onExit().join();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("cannot delete " + directory + ": " + e.getMessage());
        }
    }
}
