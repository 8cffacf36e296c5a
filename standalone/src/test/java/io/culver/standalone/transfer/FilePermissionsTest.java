package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Other users of the machine can read nothing that a service or a command writes. */
@Tag("slow")
class FilePermissionsTest {
    private static final Set<PosixFilePermission> OF_OTHERS =
            EnumSet.complementOf(EnumSet.copyOf(PosixFilePermissions.fromString("rwx------")));

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.culver.standalone");
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    @TempDir private Path folder;
    private Path data;

    @BeforeEach
    void prepare() throws IOException {
        data = openDirectory("data");
        logged.start();
        logger.addAppender(logged);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(logged);
    }

    @Test
    void allThatIsWrittenIsTheOwnersAlone() throws IOException {
        Path backup = openDirectory("backup");
        var _ = SelfSignedCertificate.in(data, Instant.now());
        try (CulverServer server = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            Commands.addAccount(client, "bob");
            new GeneratedAccount(1, 20).fill(client, "ada");
            try (ImapClient imap = Commands.logIn(server, "ada")) {
                imap.command("SELECT INBOX").orThrow();
                imap.command("SEARCH BODY a").orThrow();
            }
            run("search verify", "ada");
            int port = server.frontend().orElseThrow().address().orElseThrow().getPort();
            run(
                    "import",
                    "--from=imap://127.0.0.1:" + port,
                    "--insecure-plaintext",
                    "--user=ada",
                    "--password=" + Commands.PASSWORD,
                    "--account=bob");
            for (String format : List.of("maildir", "mbox")) {
                run("export", "--account=ada", "--format=" + format, backup + "/" + format);
            }
            run("export", "--account=ada", "--format=mbox", backup.toString());

            for (String written : List.of("search", "store/rocksdb", "migration")) {
                assertTrue(Files.isDirectory(data.resolve(written)), written);
            }
            assertTrue(Files.isRegularFile(backup.resolve("INBOX.mbox")));
            assertEquals(List.of(data), exposed(data));
            assertEquals(List.of(backup), exposed(backup));
            assertEquals(List.of(), messages());
        }
    }

    /** Older versions wrote files that other users could read. */
    @Test
    void earlierFilesAreClosed() throws IOException {
        Path index = Files.createDirectories(data.resolve("search/index"));
        Path foreign = Files.createFile(data.resolve("notes"));
        Path export = openDirectory("export");
        try (CulverServer _ = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            assertEquals(List.of(data, foreign), exposed(data));
            assertEquals(
                    List.of("Other users could read these files; only their owner can now"),
                    messages());
            assertEquals(
                    List.of(index.getParent()),
                    logged.list.getFirst().getKeyValuePairs().getFirst().value);

            Commands.addAccount(client, "ada");
            new GeneratedAccount(1, 3).fill(client, "ada");
            run("export", "--account=ada", "--format=mbox", export.toString());
            Path inbox = export.resolve("INBOX.mbox");
            Files.setPosixFilePermissions(inbox, PosixFilePermissions.fromString("rw-r--r--"));
            run("export", "--account=ada", "--format=mbox", export.toString());
            assertEquals(List.of(export), exposed(export));
        }
    }

    private Path openDirectory(String name) throws IOException {
        Path directory = Files.createDirectory(folder.resolve(name));
        return Files.setPosixFilePermissions(
                directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void run(String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(command.split(" ")));
        all.add("--data=" + data);
        all.addAll(List.of(arguments));
        Commands.run(0, all.toArray(String[]::new));
    }

    private List<String> messages() {
        return logged.list.stream()
                .map(ILoggingEvent::getMessage)
                .filter(text -> text.startsWith("Other users"))
                .toList();
    }

    /** What other users can read. Directories that only the owner can enter are skipped. */
    private static List<Path> exposed(Path root) throws IOException {
        List<Path> exposed = new ArrayList<>();
        Files.walkFileTree(
                root,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes as)
                            throws IOException {
                        return isExposed(path) ? visitFile(path, as) : FileVisitResult.SKIP_SUBTREE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path path, BasicFileAttributes as)
                            throws IOException {
                        if (isExposed(path)) {
                            exposed.add(path);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        exposed.sort(null);
        return exposed;
    }

    private static boolean isExposed(Path path) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
        return permissions.stream().anyMatch(OF_OTHERS::contains);
    }
}
