package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import io.culver.runtime.memory.Heap;
import io.culver.runtime.memory.HeapShare;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.ClassArchive;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One process with all roles and protocols, as the launcher starts it on a machine with 1 GiB. */
final class SmallMachine implements AutoCloseable {
    static final DataSize MEMORY = DataSize.ofMebibytes(1024);

    private static final String LAUNCH =
            """
            java=$1 jar=$2 natives=$3 cache=$4/culver.aot
            . ../deploy/archive/launch.sh
            proc=$4
            echo $$ >"$4/pid"
            shift 4
            launch "$@"
            """;

    /** Java sizes its heap by this memory, and with so little it chooses the serial collector. */
    private static final String JAVA =
            "-XX:MaxRAM=" + MEMORY.octets() + " -XX:+UseSerialGC -XX:ActiveProcessorCount=2";

    final Path data;
    private final Map<String, Integer> ports = new HashMap<>();
    private final CulverProcess process;
    private final ProcessHandle handle;

    SmallMachine(Path folder) throws IOException, InterruptedException {
        data = folder.resolve("data");
        Files.writeString(folder.resolve("meminfo"), "MemTotal: 1048576 kB\n");
        var tls = SelfSignedCertificate.in(folder, Instant.now());
        var command = new ArrayList<>(List.of("sh", "-euc", LAUNCH, "sh"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add(ClassArchive.classPath());
        command.add(ClassArchive.program().resolveSibling("native").toString());
        command.addAll(List.of(folder.toString(), "serve", "--data=" + data, "--store=embedded"));
        command.addAll(List.of("--certificate=" + tls.certificate(), "--key=" + tls.key()));
        command.addAll(List.of("--insecure-plaintext-login", "--port=" + newPort("imap")));
        for (String it :
                List.of("tls", "pop3", "sieve", "jmap", "http", "lmtp", "auth", "lookup")) {
            command.add("--" + it + "-port=" + newPort(it));
        }
        var program = new ProcessBuilder(command);
        program.environment().put("CULVER_JAVA_OPTS", JAVA);
        program.environment().put("CULVER_MANAGEMENT_ENABLED", "true");
        program.environment().put("CULVER_MANAGEMENT_PORT", "" + newPort("management"));
        program.environment().put("CULVER_POP3_TLS_PORT", "0");
        program.environment().put("CULVER_LIMITS_TRUSTED_NETWORKS", "127.0.0.1");
        process = CulverProcess.launch(program).awaitReady();
        long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
        handle = ProcessHandle.of(pid).orElseThrow();
    }

    private int newPort(String name) {
        return ports.computeIfAbsent(name, _ -> CulverProcess.freePort());
    }

    InetSocketAddress port(String name) {
        return CulverProcess.loopback(newPort(name));
    }

    /** A client that has selected the user's INBOX. */
    ImapClient selecting(String user) {
        return select(ImapClient.connect(port("imap")), user);
    }

    static ImapClient select(ImapClient client, String user) {
        client.read();
        client.login(user, CulverProcess.PASSWORD).orThrow();
        client.command("SELECT INBOX").orThrow();
        return client;
    }

    /** The metrics of one moment. */
    record Metrics(List<String> lines) {
        /** The sum of the series with this name whose labels contain the text. */
        double sum(String name, String label) {
            return lines.stream()
                    .filter(it -> it.startsWith(name + " ") || it.startsWith(name + "{"))
                    .filter(it -> it.contains(label))
                    .mapToDouble(it -> Double.parseDouble(it.substring(it.lastIndexOf(' '))))
                    .sum();
        }

        double sum(String name) {
            return sum(name, "");
        }

        /** What the table gives to a share in this process. */
        long share(HeapShare share) {
            var size = new DataSize(4 * (long) sum("culver_owner_heap_max_bytes"));
            return new Heap(size, Optional.of(Heap.Role.ALL), 25).sizeOf(share).octets();
        }
    }

    Metrics metrics() throws IOException {
        assertTrue(process.isAlive(), process::output);
        var page = URI.create("http://127.0.0.1:" + port("management").getPort() + "/prometheus");
        try (var in = page.toURL().openStream()) {
            return new Metrics(
                    new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
        }
    }

    /** The highest resident memory that the server has had, in octets. */
    long peakOfServer() throws IOException {
        return peakOf(handle);
    }

    /** The same for the running workers that read attached documents. */
    long peakOfWorkers() throws IOException {
        long sum = 0;
        for (ProcessHandle worker : handle.descendants().toList()) {
            sum += peakOf(worker);
        }
        return sum;
    }

    private static long peakOf(ProcessHandle process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(it -> it.startsWith("VmHWM:"))
                .mapToLong(it -> 1024 * Long.parseLong(it.replaceAll("\\D", "")))
                .sum();
    }

    String output() {
        return process.output();
    }

    @Override
    public void close() {
        process.close();
    }
}
