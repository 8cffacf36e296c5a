package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.file.FileOwner;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.record.AccountRecord;
import io.culver.standalone.Culver;
import io.culver.standalone.config.Settings;
import io.culver.standalone.erasure.ScannedRows;
import io.culver.standalone.server.CulverServer;
import io.culver.storage.catalogue.Fate;
import io.culver.testkit.Eventually;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * One installation: a server with all roles, the embedded store and a bucket, and what it should
 * have.
 */
final class Site implements AutoCloseable {
    static final String PASSWORD = "correct horse";

    /** In the order in which they came. */
    final Map<AccountId, Expected> accounts = new LinkedHashMap<>();

    private final Path data;
    private final Clock clock;
    private final FakeS3 bucket = new FakeS3();
    private final int sitePort = ReservedPort.next();
    private List<String> keys;
    private CulverServer server;

    /** How a command has ended, with all that it printed. */
    record Ended(int exit, String output) {}

    Site(Path data, Clock clock, String... keys) throws IOException {
        this.keys = List.of(keys);
        this.data = data;
        this.clock = clock;
        server = start();
    }

    private CulverServer start() throws IOException {
        Map<String, Object> settings = new HashMap<>(bucket.settings("culver.objects"));
        Stream.of(
                        "store=embedded",
                        "data=" + data,
                        "imap.port=0",
                        "site.port=" + sitePort,
                        "site.pause=20ms",
                        "imap.insecure-plaintext-login=true",
                        "pop3.enabled=true",
                        "pop3.port=0",
                        "lmtp.enabled=true",
                        "lmtp.port=0",
                        "http.private-targets=127.0.0.0/8",
                        "objects.after=0s",
                        "objects.settle=0s",
                        "objects.delete-after=0s",
                        "objects.delete-rows=true",
                        "objects.single-copy=true",
                        "objects.mebibytes-per-second=1000")
                .map(it -> it.split("=", 2))
                .forEach(it -> settings.put("culver." + it[0], it[1]));
        keys.stream()
                .map(it -> it.split("=", 2))
                .forEach(it -> settings.put("culver." + it[0], it[1]));
        return CulverServer.start(Settings.of(settings), clock);
    }

    /** The command by which another site follows this one. */
    String invite() throws IOException {
        return "site follow 127.0.0.1:%s --invitation=%s"
                .formatted(
                        server.site().orElseThrow().getPort(),
                        Files.writeString(
                                Files.createTempFile(data.getParent(), "invitation", ""),
                                must("site add other")));
    }

    SiteStatus status() {
        return server.node().orElseThrow().dispatcher().run(new ShowSite(), Caller.OPERATOR);
    }

    /** Waits until the standby has, or names, all that was acknowledged so far. */
    @CanIgnoreReturnValue
    SiteStatus awaitPass() {
        Instant now = clock.instant();
        try {
            Eventually.eventually(() -> hasPassed(status(), now));
        } catch (AssertionError late) {
            throw new AssertionError(status().toString(), late);
        }
        return status();
    }

    /** On a busy machine, any turn can outlast its pass. */
    private static boolean hasPassed(SiteStatus status, Instant time) {
        return status.complete().filter(time::isBefore).isPresent()
                && status.exceptions().stream()
                        .noneMatch(it -> it.reason().equals("It is being copied"));
    }

    /** Waits until this primary knows that its standby lacks nothing. */
    void awaitStandby() {
        awaitPass();
        Eventually.eventually(() -> status().leftOut() == 0);
    }

    void sweep(AccountId account) {
        server.node().orElseThrow().core().mail().owners().retention().sweep(account);
    }

    Registry registry() {
        return server.node().orElseThrow().core().accounts().store().registry();
    }

    void restart(String... others) throws IOException {
        keys = List.of(others);
        server.close();
        server = start();
    }

    void restartAfter(FileOwner.Writing whileStopped) throws IOException {
        server.close();
        whileStopped.run();
        server = start();
    }

    /** Copies the store as a snapshot of its disk does: without the mark of a backup. */
    Path snapshot(Path to) throws IOException {
        server.close();
        copy(data.resolve("store"), to);
        server = start();
        return to;
    }

    CulverServer server() {
        return server;
    }

    MeterRegistry meters() {
        return server.meters();
    }

    Path data() {
        return data;
    }

    InetSocketAddress imap() {
        return server.frontend().orElseThrow().address().orElseThrow();
    }

    InetSocketAddress pop3() {
        return server.pop3().orElseThrow().address();
    }

    InetSocketAddress lmtp() {
        return server.lmtp().orElseThrow().address();
    }

    Optional<AccountId> idOf(String name) {
        return server.node()
                .orElseThrow()
                .core()
                .accounts()
                .store()
                .directory()
                .find(new LoginName(name))
                .map(DirectoryEntry::account);
    }

    ScannedRows rows() {
        return ScannedRows.of(server);
    }

    /**
     * What must be the same after a move or an unpack. Inspections log in, and so change the login
     * history.
     */
    Map<String, Object> carried(String name) {
        AccountRecord record = rows().record(name);
        Map<String, Object> all =
                new TreeMap<>(
                        rows().with(
                                        record.entry().account(),
                                        it -> it.pack() == Fate.Pack.CARRIED));
        all.put("login", record.entry());
        all.put("retention", record.retention());
        all.put("expiry", record.expiry());
        record.credentials().stream()
                .filter(it -> !it.id().equals(ExtraCredential.ActsForOthers.ID))
                .forEach(it -> all.put("credential " + it.id(), it));
        return all;
    }

    boolean acceptsChanges(AccountId id) {
        return server.node().orElseThrow().core().mail().owners().statuses().of(id)
                == Head.Status.OPEN;
    }

    List<Expected> all(boolean areDeleted) {
        return accounts.values().stream().filter(it -> it.isDeleted() == areDeleted).toList();
    }

    void change(AccountId id, UnaryOperator<Expected> change) {
        accounts.computeIfPresent(id, (_, it) -> change.apply(it));
    }

    ImapClient connect() {
        ImapClient client = ImapClient.connect(imap());
        client.read();
        return client;
    }

    ImapClient logIn(String name) {
        ImapClient client = connect();
        client.login(name, PASSWORD).orThrow();
        return client;
    }

    /**
     * Runs a command, whose words have no spaces. Fails if it ends with an exception that is no
     * refusal.
     */
    Ended run(String command) {
        return run(List.of(command.split(" ")));
    }

    Ended run(List<String> command) {
        String[] words =
                Stream.concat(
                                command.stream().map(it -> it.replace("PASSWORD", PASSWORD)),
                                Stream.of("--data=" + data))
                        .toArray(String[]::new);
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        int exit =
                Culver.commandLine(words)
                        .setOut(writer)
                        .setErr(writer)
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setExecutionExceptionHandler((failure, _, _) -> {
                            writer.println(failure);
                            return failure instanceof MailException
                                    ? CommandLine.ExitCode.SOFTWARE
                                    : CommandLine.ExitCode.USAGE;
                        })
                        .execute(words);
        assertNotEquals(CommandLine.ExitCode.USAGE, exit, () -> command + ": " + output);
        return new Ended(exit, output.toString().strip());
    }

    String must(String command) {
        Ended ended = run(command);
        assertEquals(0, ended.exit(), () -> command + ": " + ended.output());
        return ended.output();
    }

    /**
     * Starts again with the files as they are while the server runs, which is what a kill leaves.
     */
    void kill() throws IOException {
        Path image = data.resolveSibling(data.getFileName() + "-killed");
        while (!copyAtOneMoment(image)) {
            PrivateFiles.deleteDirectory(image);
        }
        server.close();
        PrivateFiles.deleteDirectory(data);
        Files.move(image, data);
        server = start();
    }

    private boolean copyAtOneMoment(Path image) throws IOException {
        try {
            List<String> before = listing();
            copy(data, image);
            return before.equals(listing());
        } catch (NoSuchFileException | UncheckedIOException _) {
            return false;
        }
    }

    private List<String> listing() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.map(it ->
                            it + " " + it.toFile().length() + " " + it.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    /** As the manual says: stops, replaces the store, and starts. */
    void restore(Path backup) throws IOException {
        restore(backup, () -> {});
    }

    void restore(Path backup, Runnable whileStopped) throws IOException {
        server.close();
        whileStopped.run();
        PrivateFiles.deleteDirectory(data.resolve("store"));
        copy(backup, data.resolve("store"));
        server = start();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file :
                    files.filter(it -> Files.isDirectory(it) || Files.isRegularFile(it)).toList()) {
                Files.copy(
                        file,
                        to.resolve(from.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    static byte[] message(String word) {
        return "From: eve@example.com\r\nSubject: %s\r\n\r\nAbout %s\r\n"
                .formatted(word, word)
                .getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public String toString() {
        return String.valueOf(data.getFileName());
    }

    @Override
    public void close() {
        server.close();
        bucket.close();
    }
}
