package io.culver.standalone.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.Octets;
import io.culver.sample.GeneratedMail;
import io.culver.sample.MailGenerator;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.transfer.mailfile.ContentDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Imports all mail of a user from other programs, and prints the time that it takes. {@code
 * -Dculver.move-in.messages=20000} sets the number of messages.
 */
@Tag("slow")
class MoveInTest {
    private static final int MESSAGES = Integer.getInteger("culver.move-in.messages", 150);

    private static final List<String> FOLDERS = List.of("", "Work", "Work/2019");

    private static final DateTimeFormatter FROM_WITH_ZONE =
            DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss Z yyyy", Locale.ROOT);
    private static final DateTimeFormatter FIELD =
            DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.ROOT);

    @TempDir private Path data;

    private final Map<String, List<String>> expected = new TreeMap<>();

    @Test
    void fromAProfileOfThunderbird() throws IOException {
        Path profile = Files.createDirectories(data.resolve("profile/Work.sbd")).resolve("..");
        List<Path> files =
                List.of(
                        profile.resolve("Inbox"),
                        profile.resolve("Work"),
                        profile.resolve("Work.sbd/2019"));
        for (SourceMessage sent : mail(Flag.SEEN, Flag.ANSWERED, Flag.FLAGGED)) {
            int status =
                    (sent.has(Flag.SEEN) ? 1 : 0)
                            | (sent.has(Flag.ANSWERED) ? 2 : 0)
                            | (sent.has(Flag.FLAGGED) ? 4 : 0);
            String text =
                    String.format(
                                    Locale.ROOT,
                                    "X-Mozilla-Status: %04x\r\nX-Mozilla-Status2: 0\r\n",
                                    status)
                            + "Received: by mx.example.org; "
                            + FIELD.format(sent.date.toOffsetDateTime())
                            + "\r\n"
                            + sent.text;
            sent.expect(text, sent.date);
            String from = "From - Mon Dec 21 00:00:00 2026\n";
            append(files.get(sent.folder), from + quoted(text).replace("\r\n", "\n") + "\n");
        }
        moveIn(profile);
    }

    @Test
    void fromGoogleTakeout() throws IOException {
        Path file = data.resolve("All mail Including Spam and Trash.mbox");
        for (SourceMessage sent : mail(Flag.SEEN, Flag.FLAGGED)) {
            String text =
                    "X-Gmail-Labels: "
                            + List.of("Inbox", "Work", "Work/2019").get(sent.folder)
                            + (sent.has(Flag.SEEN) ? ",Opened" : ",Unread")
                            + (sent.has(Flag.FLAGGED) ? ",Starred" : "")
                            + "\r\n"
                            + sent.text;
            sent.expect(text, InternalDate.of(sent.date.instant()));
            String date = FROM_WITH_ZONE.format(sent.date.instant().atOffset(ZoneOffset.UTC));
            append(file, "From 1@xxx " + date + "\r\n" + quoted(text) + "\r\n");
        }
        moveIn(file);
    }

    @Test
    void fromAMaildirOfDovecot() throws IOException {
        Path maildir = data.resolve("Maildir");
        List<String> folders = List.of(".", ".Work", ".Work.2019");
        for (String folder : folders) {
            Path cur = Files.createDirectories(maildir.resolve(folder).resolve("cur"));
            Files.writeString(cur.resolveSibling("dovecot-keywords"), "0 work\n");
        }
        int number = 0;
        for (SourceMessage sent :
                mail(Flag.DRAFT, Flag.FLAGGED, Flag.ANSWERED, Flag.SEEN, Flag.of("work"))) {
            sent.expect(sent.text, InternalDate.of(sent.date.instant()));
            String letters =
                    (sent.has(Flag.DRAFT) ? "D" : "")
                            + (sent.has(Flag.FLAGGED) ? "F" : "")
                            + (sent.has(Flag.ANSWERED) ? "R" : "")
                            + (sent.has(Flag.SEEN) ? "S" : "")
                            + (sent.has(Flag.of("work")) ? "a" : "");
            String name = sent.date.instant().getEpochSecond() + ".M" + ++number + ".mx:2,";
            Path file =
                    Files.writeString(
                            maildir.resolve(folders.get(sent.folder))
                                    .resolve("cur/" + name + letters),
                            sent.text.replace("\r\n", "\n"),
                            ISO_8859_1);
            Files.setLastModifiedTime(file, FileTime.from(sent.date.instant()));
        }
        moveIn(maildir);
    }

    private Iterable<SourceMessage> mail(Flag... known) {
        var generator = new MailGenerator(new SplittableRandom(1));
        var random = new SplittableRandom(2);
        return () ->
                IntStream.range(0, MESSAGES)
                        .mapToObj(
                                _ -> new SourceMessage(generator.next(), random.nextInt(3), known))
                        .iterator();
    }

    /** A message with the flags that the source stores. */
    private final class SourceMessage {
        private final String text;
        private final Flags flags;
        private final InternalDate date;
        private final int folder;

        SourceMessage(GeneratedMail mail, int folder, Flag... known) {
            String given = new String(mail.octets(), ISO_8859_1);
            this.text = given.endsWith("\r\n") ? given : given + "\r\n";
            this.flags =
                    Flags.copyOf(mail.flags().stream().filter(List.of(known)::contains).toList());
            this.date = mail.received();
            this.folder = folder;
        }

        boolean has(Flag flag) {
            return flags.contains(flag);
        }

        void expect(String octets, InternalDate received) {
            String digest = ContentDigest.of(Octets.wrap(octets.getBytes(ISO_8859_1)));
            expected.computeIfAbsent(FOLDERS.get(folder), _ -> new ArrayList<>())
                    .add(
                            new AccountContent.ExportedMessage(digest, flags, Optional.of(received))
                                    .toString());
        }
    }

    private static String quoted(String text) {
        return text.replaceAll("(?m)^(>*From )", ">$1");
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(
                file, text, ISO_8859_1, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void moveIn(Path source) throws IOException {
        Path service = data.resolve("service");
        try (CulverServer _ = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Commands.addAccount(client, "ada");
            long begin = System.nanoTime();
            List<String> output =
                    Commands.run(
                            0, "import", "--data=" + service, "--account=ada", source.toString());
            Duration taken = Duration.ofNanos(System.nanoTime() - begin);
            System.out.println(output + " in " + taken.toSeconds() + " s");
            AccountContent found = AccountContent.of(client, "ada");
            for (String folder : found.messages().keySet()) {
                List<String> missing = new ArrayList<>(expected.getOrDefault(folder, List.of()));
                List<String> added = new ArrayList<>();
                for (AccountContent.ExportedMessage exported :
                        found.messages().getOrDefault(folder, List.of())) {
                    if (!missing.remove(exported.toString())) {
                        added.add(exported.toString());
                    }
                }
                assertEquals(List.of(), added, folder);
                assertEquals(List.of(), missing, folder);
            }
            assertTrue(found.messages().keySet().containsAll(FOLDERS));
        }
    }
}
