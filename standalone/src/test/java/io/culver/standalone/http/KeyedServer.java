package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Registry;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.node.MailboxNode;
import io.culver.standalone.Culver;
import io.culver.standalone.console.LateClock;
import io.culver.storage.codec.SealingKey;
import io.culver.testkit.Eventually;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An encrypted server with all features and a bucket, whose keys a test can lose. */
final class KeyedServer implements AutoCloseable {
    private static final Pattern WORD = Pattern.compile("About (\\w+)");

    /** What can happen to the row of a data key. */
    enum Loss {
        DELETED,
        DAMAGED,
        /** It is sound, but has another key. */
        EXCHANGED
    }

    /** How a command has ended, with all that it printed. */
    record Ended(int exit, String output) {}

    final LateClock clock = new LateClock();
    final FakeS3 bucket = new FakeS3();
    Path data;
    final Path keyFile;
    private final SmtpSink relay;
    private final Map<String, Object> settings = new HashMap<>();
    private Duration ahead = Duration.ZERO;
    private boolean isRunning = true;
    ServedApi api;

    /** Starts with one new master key. */
    KeyedServer(Path folder, Map<String, Object> store) throws IOException {
        data = folder.resolve("data");
        keyFile = folder.resolve("master-keys");
        writeKeys(keyFile, List.of(newKey()));
        int relayPort = ReservedPort.next();
        relay = new SmtpSink(relayPort, "SIZE 1000000");
        settings.putAll(bucket.settings("culver.objects"));
        settings.putAll(WholeAccountContract.features(relayPort));
        Stream.of(
                        "store=embedded",
                        "mailbox.master-keys=" + keyFile,
                        "mailbox.encrypt-new-store=true",
                        "holds.four-eyes=false",
                        "objects.round=1d",
                        "objects.delete-after=0s",
                        "objects.delete-rows=true",
                        "objects.single-copy=true")
                .map(it -> it.split("=", 2))
                .forEach(it -> settings.put("culver." + it[0], it[1]));
        settings.putAll(store);
        api = JmapUser.serve(data, settings, clock);
    }

    /** As a line of the file. */
    static String newKey() {
        byte[] key = new byte[SealingKey.OCTETS];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    static void writeKeys(Path file, List<String> keys) throws IOException {
        Files.move(Files.write(Path.of(file + ".new"), keys), file, StandardCopyOption.ATOMIC_MOVE);
    }

    void start() throws IOException {
        api = JmapUser.serve(data, settings, clock);
        isRunning = true;
    }

    void stop() {
        if (isRunning) {
            isRunning = false;
            api.close();
        }
    }

    void restart() throws IOException {
        stop();
        start();
    }

    /** Sets the backup in the place of the embedded store, which is thrown away. */
    void restore(Path backup) throws IOException {
        stop();
        PrivateFiles.deleteDirectory(data.resolve("store"));
        Files.move(backup, data.resolve("store"));
        start();
    }

    void advance(Duration time) {
        ahead = ahead.plus(time);
        clock.lag(ahead.negated());
    }

    Instant now() {
        return clock.instant();
    }

    MailboxNode node() {
        return api.server.node().orElseThrow();
    }

    MailboxService core() {
        return node().core();
    }

    Registry registry() {
        return core().accounts().store().registry();
    }

    AccountDirectory directory() {
        return core().accounts().store().directory();
    }

    AccountId idOf(String name) {
        return directory().find(new LoginName(name)).orElseThrow().account();
    }

    /** Runs a command, whose words have no spaces. */
    Ended run(String command) {
        String[] words =
                Stream.of((command + " --data=" + data).split(" ", -1))
                        .map(it -> it.replace("=HASH", "=" + ServedApi.HASH))
                        .toArray(String[]::new);
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        int exit =
                Culver.commandLine(words)
                        .setOut(writer)
                        .setErr(writer)
                        .setExecutionExceptionHandler((failure, _, _) -> {
                            writer.println(failure);
                            return 1;
                        })
                        .execute(words);
        return new Ended(exit, output.toString());
    }

    @CanIgnoreReturnValue
    String must(String command) {
        Ended ended = run(command);
        assertEquals(0, ended.exit, () -> command + ": " + ended.output);
        return ended.output;
    }

    /** Runs a command that must fail with this text. */
    @CanIgnoreReturnValue
    String fails(String command, String text) {
        Ended ended = run(command);
        assertNotEquals(0, ended.exit, () -> command + ": " + ended.output);
        assertTrue(ended.output.contains(text), () -> command + ": " + ended.output);
        return ended.output;
    }

    @CanIgnoreReturnValue
    AccountId add(String name) {
        must("account add " + name + " --hash=HASH");
        return idOf(name);
    }

    /** Returns the first digit of the answer. */
    int deliver(String name, String word) throws IOException {
        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            String message =
                    "From: eve@example.net\r\nSubject: %s\r\n\r\nAbout %s\r\n"
                            .formatted(word, word);
            return mta.deliver(name, message.getBytes(StandardCharsets.US_ASCII)).charAt(0) - '0';
        }
    }

    /** The words of the delivered messages in an INBOX. */
    List<String> words(String name) {
        try (ImapClient client = api.imap(name)) {
            client.command("EXAMINE INBOX").orThrow();
            return client.command("UID FETCH 1:* BODY.PEEK[]").orThrow().untagged().stream()
                    .flatMap(it ->
                            WORD.matcher(new String(it.octets(), StandardCharsets.US_ASCII))
                                    .results())
                    .map(it -> it.group(1))
                    .toList();
        }
    }

    Optional<Registry.Row> keyOf(AccountId account) {
        return registry().find(CoreSections.DATA_KEY.of(account).text(), account.toString());
    }

    /** The node may still have the key in its cache. */
    void loseRow(AccountId account, Loss loss) {
        keyOf(account).ifPresent(registry()::delete);
        var rows =
                new KeyRows(
                        registry(),
                        core().mail().store().encryption().orElseThrow().masterKeys(),
                        new SecureRandom());
        assertTrue(
                switch (loss) {
                    case DELETED -> true;
                    case DAMAGED ->
                            registry()
                                    .add(
                                            new Registry.Row(
                                                    CoreSections.DATA_KEY.of(account).text(),
                                                    account.toString(),
                                                    Octets.wrap(new byte[9])));
                    case EXCHANGED ->
                            rows.add(account, rows.chain().orElseThrow(), Instant.EPOCH, false);
                });
    }

    /** Loses the row and the cached key, and returns the row. */
    @CanIgnoreReturnValue
    Registry.Row lose(AccountId account, Loss loss) throws IOException {
        Registry.Row right = keyOf(account).orElseThrow();
        Optional<Registry.Row> wrong;
        do { // a round may store the key again before the node stops
            loseRow(account, loss);
            wrong = keyOf(account);
            restart();
        } while (wrong.equals(Optional.of(right)) || !keyOf(account).equals(wrong));
        return right;
    }

    /** As a repair of Cassandra does. */
    void putBack(AccountId account, Registry.Row right) {
        keyOf(account).ifPresent(registry()::delete);
        assertTrue(registry().add(right));
    }

    /** What the sweep of a deleted account does when it is due. */
    void purge(AccountId account) {
        Eventually.eventually(() -> {
            directory()
                    .findDeletion(account)
                    .ifPresent(it -> core().removal().remove(it, () -> {}));
            return directory().findDeletion(account).isEmpty()
                    || core().mail().owners().guard().keeps(account);
        });
    }

    void runRound(String name) {
        WholeAccountContract.runOnce(
                node(),
                node().rounds().stream()
                        .filter(it -> it.name().equals(name))
                        .findAny()
                        .orElseThrow());
    }

    /** Takes one pass of each slow round, none of which may fail. */
    void runRounds() {
        double before = failures();
        WholeAccountContract.letExpire(api, clock);
        assertEquals(before, failures(), "a round has failed");
    }

    private double failures() {
        return api.server.meters().find("culver_round_failures_total").counters().stream()
                .mapToDouble(it -> it.count())
                .sum();
    }

    @Override
    public void close() throws IOException {
        stop();
        relay.close();
        bucket.close();
    }
}
