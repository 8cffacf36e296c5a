package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.keyOf;
import static io.culver.standalone.operator.MasterKeyFile.fingerprint;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.standalone.Commands;
import io.culver.standalone.server.LoggedLines;
import io.culver.storage.embedded.EmbeddedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Rotates, backs up and restores an encrypted site with the embedded store. */
abstract class KeyBackups {
    @TempDir Path folder;

    final Desk.AheadClock clock = new Desk.AheadClock();
    final LoggedLines log = new LoggedLines("TEXT");
    MasterKeyFile masters;

    @BeforeEach
    void writeKeys() throws IOException {
        log.listen();
        masters = new MasterKeyFile(folder.resolve("master-keys"));
        Files.writeString(
                folder.resolve("culver.yml"),
                "culver.mailbox.master-keys: " + folder.resolve("master-keys"));
    }

    @AfterEach
    void leaveLog() {
        log.leave();
    }

    String[] settings() {
        return masters.settings(true, "objects.round=1d", "holds.four-eyes=false");
    }

    Site open(String name) throws IOException {
        return new Site(folder.resolve(name), clock, settings());
    }

    Path backUp(Site site, String name) throws IOException {
        clock.advance(Duration.ofSeconds(1));
        Path backup = Files.createDirectories(folder.resolve("backups")).resolve(name);
        site.must("backup " + backup);
        return backup;
    }

    /** The guide's rotation, with the destruction of the former key. Returns its backup. */
    Path rotate(Site site, String name) throws IOException {
        int former = masters.numbers().getFirst();
        masters.addKey();
        site.must(masters.rotate());
        Path backup = backUp(site, name);
        site.must("encryption retire " + fingerprint(former));
        masters.set(masters.numbers().subList(0, 1));
        site.restart(settings());
        return backup;
    }

    /** Changes rows while no node runs, as one would store its cached key again. */
    void change(Site site, Consumer<Store> change) throws IOException {
        site.restartAfter(() -> {
            try (Store store =
                    EmbeddedStore.open(EmbeddedConfig.in(site.data().resolve("store")))) {
                change.accept(store);
            }
        });
    }

    void lose(Site site, AccountId... accounts) throws IOException {
        List<Registry.Row> rows =
                Stream.of(accounts).map(it -> keyOf(site, it).orElseThrow()).toList();
        change(
                site,
                store -> rows.forEach(it -> assertTrue(store.accounts().registry().delete(it))));
    }

    String restore(int exit, Path data, Path backup, String... options) {
        Stream<String> words =
                Stream.of(
                        "restore",
                        backup.toString(),
                        "--data=" + data,
                        "--config=" + folder.resolve("culver.yml"));
        return Commands.output(
                exit, Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    /** Returns what the command has printed. The former store is lost. */
    String restore(Site site, Path backup, String... options) throws IOException {
        var said = new StringBuilder();
        site.restartAfter(() -> {
            PrivateFiles.deleteDirectory(site.data().resolve("store"));
            said.append(restore(0, site.data(), backup, options));
        });
        return said.toString();
    }
}
