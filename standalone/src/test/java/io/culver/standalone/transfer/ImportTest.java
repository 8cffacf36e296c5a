package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.ImportRequest;
import io.culver.standalone.Commands;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import io.culver.transfer.grpc.ServiceConnection;
import io.culver.transfer.mail.ImportReport;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.mailfile.MailSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code culver import} with files: order, repetition, and what it reports. */
@Tag("slow")
class ImportTest {
    private static final int MESSAGES = 2_700;

    @TempDir private Path data;

    @Test
    void keepsTheOrderAndAddsOnlyMissingMessages() throws IOException {
        Path service = data.resolve("service");
        try (CulverServer server = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Commands.addAccount(client, "ada");
            assertEquals(report(300, 0), run(service, mbox("begun", 300)));
            Path whole = mbox("whole", MESSAGES);
            assertEquals(report(MESSAGES - 300, 300), run(service, whole));
            assertEquals(report(0, MESSAGES), run(service, whole));
            assertEquals(IntStream.range(0, MESSAGES).boxed().toList(), numbers(server));
        }
    }

    @Test
    void readsOnlyMessagesOfTheSameSizeForASmallImport() throws IOException {
        Path service = data.resolve("service");
        try (CulverServer _ = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Commands.addAccount(client, "ada");
            assertEquals(report(MESSAGES, 0), run(service, mbox("whole", MESSAGES)));
            var described = new AtomicInteger();

            ImportReport report =
                    importWatched(
                            client,
                            mbox("one", 1),
                            request -> {
                                if (request instanceof DescribeRequest describe) {
                                    described.addAndGet(describe.getEmailIdsCount());
                                }
                            });

            assertEquals(1, report.alreadyThere());
            assertEquals(1, described.get());
        }
    }

    /** The connection ends while batches are committed, stored and transferred. */
    @ParameterizedTest
    @ValueSource(ints = {2, 11, 22})
    void continuesAnImportThatWasCutOffWithoutLossOrDoubles(int requests) throws IOException {
        Path service = data.resolve("service");
        try (CulverServer server = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Commands.addAccount(client, "ada");
            Path whole = mbox("whole", MESSAGES);
            var left = new AtomicInteger(requests);
            Consumer<Object> cut =
                    request -> {
                        if (request instanceof ImportRequest && left.decrementAndGet() <= 0) {
                            throw new MailException(MailError.UNAVAILABLE, "cut off");
                        }
                    };
            assertThrows(MailException.class, () -> importWatched(client, whole, cut));

            run(service, whole);

            assertEquals(IntStream.range(0, MESSAGES).boxed().toList(), numbers(server));
        }
    }

    private static ImportReport importWatched(
            AdministrationClient client, Path file, Consumer<Object> requests) throws IOException {
        var watching =
                new ClientInterceptor() {
                    @Override
                    public <Q, R> ClientCall<Q, R> interceptCall(
                            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                            @Override
                            public void sendMessage(Q request) {
                                try {
                                    requests.accept(request);
                                    super.sendMessage(request);
                                } catch (MailException cut) {
                                    cancel("cut off", cut);
                                    throw cut;
                                }
                            }
                        };
                    }
                };
        var connection =
                new ServiceConnection() {
                    @Override
                    public Channel channel() {
                        return ClientInterceptors.intercept(client.channel(), watching);
                    }

                    @Override
                    public AccountId findAccount(LoginName login) {
                        return client.findAccount(login);
                    }
                };
        AccountId ada = client.findAccount(new LoginName("ada"));
        var mail =
                new MailImport(
                        connection,
                        ada,
                        MailboxName.INBOX,
                        new SecureRandom(),
                        _ -> {},
                        (_, _) -> {});
        mail.read(MailSource.of(file, Clock.systemUTC()));
        return mail.report();
    }

    @Test
    void goesOnAfterOddNamesAndKeywordsAndPrintsNoControlCharacters() throws IOException {
        Path service = data.resolve("service");
        Path file = data.resolve("mail.zip");
        String keywords =
                IntStream.range(0, 200).mapToObj(i -> " k" + i).collect(Collectors.joining());
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("\u001B[31mred\n\u009B/1.eml"));
            zip.write("Subject: one\n\n".getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("2.eml"));
            zip.write(
                    ("Subject: two\nX-Keywords:" + keywords + "\n\n")
                            .getBytes(StandardCharsets.UTF_8));
        }
        try (CulverServer _ = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Commands.addAccount(client, "ada");
            List<String> lines =
                    Commands.run(
                            1, "import", "--data=" + service, "--account=ada", file.toString());
            assertEquals("folder \"?[31mred??\" is mailbox \"_[31mred__\"", lines.get(1));
            assertTrue(
                    lines.getLast().matches("imported 2 messages .* 1 left out"), lines.getLast());
        }
    }

    /** The heap has room for a message of 100 MB, but not for two, nor for one of 240 MB. */
    @Test
    @Proof
    void needsALargeMessageOnceInMemoryAndSaysIfThatIsTooMuch() throws Exception {
        Path service = data.resolve("service");
        Path file = data.resolve("large.mbox");
        try (var out = Files.newBufferedWriter(file)) {
            for (int megabytes : new int[] {100, 240, 101, 0}) {
                out.write("From ada@example.org Mon Sep  7 10:00:00 2020\nSubject: large\n\n");
                for (int i = 0; i < megabytes * 10_000; i++) {
                    out.write("x".repeat(98) + "\n");
                }
            }
        }
        try (CulverServer _ = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Commands.addAccount(client, "ada");
            Process command =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-Xmx240m",
                                    "-XX:+UseSerialGC",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    Culver.class.getName(),
                                    "import",
                                    "--data=" + service,
                                    "--account=ada",
                                    file.toString())
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(1, command.waitFor(), output);
            assertTrue(output.contains("imported 3 messages"), output);
            assertTrue(output.contains("needs more memory"), output);
            assertFalse(output.contains("OutOfMemoryError"), output);
        }
    }

    @CanIgnoreReturnValue
    private static String run(Path service, Path file) {
        return Commands.run(0, "import", "--data=" + service, "--account=ada", file.toString())
                .getLast()
                .replaceFirst(" \\(.*?\\)", "");
    }

    private static String report(int imported, int known) {
        return "imported " + imported + " messages, " + known + " were there already, 0 left out";
    }

    /** The first {@code count} of the messages. */
    private Path mbox(String name, int count) throws IOException {
        var text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append("From ada@example.org Mon Sep  7 10:00:00 2020\n")
                    .append("Subject: number ")
                    .append(i)
                    .append("\n\n")
                    .append("text\n".repeat(i % 50 * 20))
                    .append('\n');
        }
        return Files.writeString(data.resolve(name + ".mbox"), text);
    }

    private static List<Integer> numbers(CulverServer server) {
        List<Integer> numbers = new ArrayList<>();
        try (ImapClient client = Commands.logIn(server, "ada")) {
            client.command("EXAMINE INBOX").orThrow();
            client.command("FETCH 1:* BODY.PEEK[HEADER.FIELDS (SUBJECT)]")
                    .orThrow()
                    .untagged()
                    .forEach(line ->
                            numbers.add(
                                    Integer.parseInt(
                                            line.text()
                                                    .replaceFirst("(?s).*number (\\d+).*", "$1"))));
        }
        return numbers;
    }
}
