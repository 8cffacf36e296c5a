package io.culver.perf.server;

import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.TcpLink;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** One site as a process with all roles. */
public final class SiteProcess implements RunningSite {
    private final CulverBuild build;
    private final Path directory;
    private final StoreSetting store;
    private final Map<String, String> environment = new HashMap<>();
    private final InetSocketAddress imap = FreePort.next();
    private final InetSocketAddress lmtp = FreePort.next();
    private final InetSocketAddress port = FreePort.next();
    private final int managementPort = ReservedPort.next();
    private final TcpLink link = new TcpLink(port);
    private ServerProcess process;
    private AdministrationClient client;
    private int starts;

    /** Returns once it is ready. */
    public SiteProcess(CulverBuild build, Path parent, StoreSetting store, Map<String, Object> keys)
            throws IOException, InterruptedException {
        this.build = build;
        this.store = store;
        directory = Files.createTempDirectory(parent, "site-");
        keys.forEach((key, value) ->
                environment.put(
                        key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), value.toString()));
        environment.put("CULVER_WARM_UP", "false");
        environment.put("CULVER_MANAGEMENT_PORT", Integer.toString(managementPort));
        process = launch();
        client = AdministrationClient.open(data());
    }

    private ServerProcess launch() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(build.command());
        command.addAll(
                List.of(
                        "serve",
                        "--data=" + data(),
                        "--insecure-plaintext-login",
                        "--port=" + imap.getPort(),
                        "--lmtp-port=" + lmtp.getPort(),
                        "--site-port=" + port.getPort()));
        command.addAll(store.options(directory));
        ServerProcess started =
                ServerProcess.start(
                        command, environment, directory.resolve("culver-" + ++starts + ".log"));
        started.await(() -> started.hasPrinted("ready"));
        return started;
    }

    @Override
    public Path data() {
        return directory.resolve("data");
    }

    @Override
    public InetSocketAddress imap() {
        return imap;
    }

    @Override
    public InetSocketAddress lmtp() {
        return lmtp;
    }

    @Override
    public TcpLink link() {
        return link;
    }

    /** Needs {@code culver.management.enabled}. */
    public Metrics metrics() throws IOException {
        return Metrics.read(managementPort);
    }

    public Duration processorTime() {
        return process.processorTime();
    }

    @Override
    public void kill() {
        process.stopAtOnce();
        client.close();
    }

    @Override
    public void start() throws IOException, InterruptedException {
        process = launch();
        client = AdministrationClient.open(data());
    }

    public void importMbox(String account, Path file) throws IOException, InterruptedException {
        LocalCommands.run(
                Stream.concat(
                                build.command().stream(),
                                Stream.of(
                                        "import",
                                        "--data=" + data(),
                                        "--account=" + account,
                                        file.toString()))
                        .toList(),
                directory.resolve("import.log"),
                Duration.ofMinutes(30));
    }

    @Override
    public void close() throws IOException {
        kill();
        link.close();
    }

    @Override
    public AdministrationClient client() {
        return client;
    }

    /** In KiB, after a full collection. */
    public long liveHeap() throws IOException, InterruptedException {
        return JvmCommands.liveHeap(process, directory.resolve("heap.log"));
    }
}
