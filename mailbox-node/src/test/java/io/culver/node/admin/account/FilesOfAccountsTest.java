package io.culver.node.admin.account;

import static io.culver.node.admin.account.TestNode.assertFails;
import static io.culver.node.admin.account.TestNode.upload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.account.AddAccounts.Added;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.testkit.proof.Proof;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code account add} with a file. */
class FilesOfAccountsTest {
    /** The hash of "secret". */
    private static final String HASH = "{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=";

    @TempDir private Path data;
    private TestNode node;
    private OperationsClient client;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode(data);
        client = node.administrator("panel");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Added add(StoredFile file, boolean isPreview) {
        return client.run(AddAccounts.of(file, Optional.empty(), isPreview));
    }

    private static List<String> refusals(Added added) {
        return added.file().orElseThrow().refusals().stream()
                .map(it -> it.line() + " " + it.error())
                .toList();
    }

    private long accounts() {
        var count = new AtomicLong();
        node.accounts().forEach(_ -> count.incrementAndGet());
        return count.get();
    }

    private StoredFile lines(int count) throws IOException {
        var text = new StringBuilder("account,hash,storage\n");
        for (int line = 2; line <= count + 1; line++) {
            String hash = line == count / 2 ? "{OTP}x" : HASH;
            String name = line == 17 ? "a b" : "user" + line;
            text.append(name + "@a.example," + hash + (line == count + 1 ? ",1 Gig\n" : ",1G\n"));
        }
        return upload(client, text);
    }

    @Test
    @Tag("slow")
    void namesThreeWrongLinesInFiftyThousand() throws IOException {
        Added preview = add(lines(50_000), true);

        assertEquals(List.of("17 INVALID", "25000 INVALID", "50001 INVALID"), refusals(preview));
        assertEquals(49_997, preview.added());
        assertEquals(0, accounts());
    }

    @Test
    @Proof
    void addsAllButThreeWrongLinesInFiftyThousand() throws IOException {
        StoredFile file = lines(50_000);

        assertEquals(add(file, true), add(file, false));

        assertEquals(49_997, accounts());
        assertFalse(node.has("user50001@a.example"));
        var last = client.run(new ShowAccount(new LoginName("user50000@a.example")));
        assertEquals(Optional.of(1L << 30), last.storage().orElseThrow().limit());
    }

    @Test
    @Tag("slow")
    void continuesWhereItWasInterrupted() throws IOException {
        var operation = AddAccounts.of(lines(300), Optional.empty(), false);

        assertFails(
                MailError.UNAVAILABLE,
                () ->
                        node.run(
                                operation,
                                Continuation.NONE,
                                _ -> {
                                    throw new MailException(MailError.UNAVAILABLE, "stopped");
                                }));
        assertEquals(99, accounts());

        List<Added> results = new ArrayList<>();
        client.follow(operation, results::add);
        assertEquals(
                List.of(101L, 201L, 301L),
                results.stream().map(it -> it.file().orElseThrow().done()).toList());
        assertEquals(
                List.of(198L, 99L),
                List.of(results.getLast().added(), results.getLast().existed()));
        assertEquals(297, accounts());
    }

    @Test
    void previewsWhatHappensToNamesThatOccurTwice() throws IOException {
        node.add("old@a.example");
        StoredFile file =
                upload(
                        client,
                        """
                        account,hash,aliases
                        ada@a.example,*,king@a.example
                        ada@a.example,*,
                        ada@a.example,%1$s,
                        king@a.example,%1$s,
                        bob@a.example,*,old@a.example
                        bob@a.example,*,
                        cleo@bücher.example,*,
                        cleo@xn--bcher-kva.example,%1$s,
                        old@a.example,{PLAIN}other,
                        old@a.example,{PLAIN}correct horse,
                        dan@a.example,{PLAIN},
                        """
                                .formatted(HASH));

        Added preview = add(file, true);

        assertEquals(
                List.of(
                        "4 ALREADY_EXISTS",
                        "5 ALREADY_EXISTS",
                        "6 ALREADY_EXISTS",
                        "9 ALREADY_EXISTS",
                        "10 ALREADY_EXISTS",
                        "12 INVALID"),
                refusals(preview));
        assertEquals(
                "Line 2 has the name king@a.example, too",
                preview.file().orElseThrow().refusals().get(1).reason());
        assertEquals(List.of(3L, 2L), List.of(preview.added(), preview.existed()));
        assertEquals(preview, add(file, false));
    }

    @Test
    void takesAPasswordAndItsHashAsTheSameAccount() throws IOException {
        StoredFile file =
                upload(
                        client,
                        "account,password,hash\nada,secret,\nada,,%1$s\nbob,,%1$s\nbob,secret,\nbob,other,\n"
                                .formatted(HASH));

        Added preview = add(file, true);

        assertEquals(List.of(2L, 2L), List.of(preview.added(), preview.existed()));
        assertEquals(List.of("6 ALREADY_EXISTS"), refusals(preview));
        assertEquals(preview, add(file, false));
    }

    @Test
    void givesTheLastPlacesOfADomainToTheFirstLines() throws IOException {
        var settings = new DomainSettings("", Map.of(), Optional.of(20L), Optional.empty());
        node.core().accounts().domains().add(new DomainName("a.example"), settings);
        StoredFile file =
                upload(
                        client,
                        IntStream.rangeClosed(2, 23)
                                .mapToObj(it -> "u" + it + "@a.example,*\n")
                                .collect(Collectors.joining("", "account,hash\n", "")));

        Added preview = add(file, true);

        assertEquals(List.of("22 LIMIT", "23 LIMIT"), refusals(preview));
        assertEquals(preview, add(file, false));
    }

    @Test
    void addsNothingOfAFileThatCannotBeReadToItsEnd() throws IOException {
        String good =
                IntStream.range(0, 300)
                        .mapToObj(it -> "u" + it + ",*\n")
                        .collect(Collectors.joining("", "account,hash\n", ""));
        StoredFile file = upload(client, good + "last,\"*\n");

        MailException failure = assertFails(MailError.INVALID, () -> add(file, false));

        assertTrue(
                String.valueOf(failure.getMessage()).contains("after line 301"),
                failure::getMessage);
        assertEquals(0, accounts());
    }

    @Test
    @Tag("slow")
    void refusesFilesBeyondTheLimits() throws IOException {
        StoredFile manyLines =
                upload(client, "account,hash\n" + "a,*\n".repeat(AccountFileLimits.LINES));
        StoredFile large = upload(client, "#".repeat(AccountFileLimits.OCTETS + 1));

        assertFails(MailError.TOO_BIG, () -> add(manyLines, false));
        assertFails(MailError.TOO_BIG, () -> add(large, false));
        assertEquals(0, accounts());
    }

    @Test
    @Proof
    void takesFilesOfAnySizeFromTheOperator() throws IOException {
        String comment = "#" + "x".repeat(140) + "\n";
        String half = comment.repeat(AccountFileLimits.LINES / 2);
        StoredFile file =
                upload(client, "account,hash\n" + half + "ada,*\n" + half + "a b,*\nbob,*\n");

        Added added = node.run(AddAccounts.of(file, Optional.empty(), false));

        assertEquals(2, added.added());
        assertEquals(List.of("250003 INVALID"), refusals(added));
        var passwords =
                new SetPassword(
                        Optional.empty(),
                        Optional.of(file),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        false,
                        false);
        assertEquals(2, node.run(passwords).changed());
        assertFails(
                MailError.TOO_BIG, () -> node.run(AddAccounts.of(file, Optional.empty(), true)));
    }

    @Test
    @Tag("slow")
    void refusesARowWithoutEndBeforeItFillsTheMemory() throws IOException {
        StoredFile file = upload(client, "account,hash\nada,*\nbob," + "x".repeat(33 << 20));

        MailException failure =
                assertFails(
                        MailError.INVALID,
                        () -> node.run(AddAccounts.of(file, Optional.empty(), false)));

        assertEquals(
                "accounts.csv has a row of more than 32 MiB: a quote may not be closed",
                failure.getMessage());
        assertFalse(node.has("ada"));
    }

    @Test
    @Proof
    void continuesBeyondTheNamesAndDomainsThatItRemembers() throws IOException {
        int count = AccountFileLimits.REMEMBERED / 50 + 200;
        int domains = AccountFileLimits.REMEMBERED + 2;
        var text = new StringBuilder("account,hash,aliases\n");
        for (int i = 1; i <= count; i++) {
            text.append("u").append(i).append(",*,");
            for (int alias = 0; alias < 49; alias++) {
                text.append(" u").append(i).append('.').append(alias);
            }
            text.append('\n');
        }
        text.append("u%1$s,*,\nu%1$s,%2$s,\n".formatted(count, HASH));
        for (int i = 0; i < domains; i++) {
            text.append("ada@d").append(i).append(".example,{OTP}x,\n");
        }
        text.append("last@a.example,*,\n");

        Added added = node.run(AddAccounts.of(upload(client, text), Optional.empty(), false));

        FileOutcome outcome = added.file().orElseThrow();
        assertEquals(
                List.of(count + 1L, 1L, domains + 1L),
                List.of(added.added(), added.existed(), outcome.refused()));
        assertTrue(outcome.refusals().getFirst().reason().startsWith("The login name is taken"));
    }

    @Test
    void reportsLongAndManyRefusalsInAFile() throws IOException {
        String line = "\"\u001B[2J\n" + "x".repeat(1000) + "\",*\n";

        FileOutcome outcome =
                add(upload(client, "account,hash\n" + line.repeat(90)), true).file().orElseThrow();

        assertEquals(90, outcome.refused());
        assertTrue(RecordJson.write(outcome).length() < 2 * AccountFileLimits.REFUSAL_OCTETS);
        assertEquals(
                "?[2J?" + "x".repeat(AccountFileLimits.TEXT_LENGTH - 5),
                outcome.refusals().getFirst().name());
        var report = new ByteArrayOutputStream();
        client.download(outcome.report().orElseThrow().value()).writeTo(report);
        assertEquals(90, report.toString(StandardCharsets.UTF_8).lines().count());
    }
}
