package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.PrivateFiles;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKey;
import io.culver.storage.embedded.EmbeddedConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The backups of a {@link KeyYears}, and the mail that each should have. */
final class KeptBackups {
    private record Account(String name, AccountId id, List<String> words, boolean hasKey) {}

    private record Backup(Path path, List<Account> accounts) {}

    private final KeyedServer server;
    private final Path folder;
    private final Path config;

    /** The first is that of month 1. */
    private final List<Backup> all = new ArrayList<>();

    KeptBackups(KeyedServer server, Path folder) throws IOException {
        this.server = server;
        this.folder = folder;
        config =
                Files.writeString(
                        folder.resolve("culver.yml"),
                        "culver.mailbox.master-keys: " + server.keyFile);
    }

    void take(int month, Map<String, List<String>> mail, Optional<String> keyless)
            throws IOException {
        Path path = Files.createDirectories(folder.resolve("backups")).resolve("month-" + month);
        server.must("backup " + path);
        List<Account> accounts = new ArrayList<>();
        mail.forEach((name, words) ->
                accounts.add(
                        new Account(
                                name,
                                server.idOf(name),
                                List.copyOf(words),
                                !keyless.equals(Optional.of(name)))));
        all.add(new Backup(path, accounts));
    }

    Path last() {
        return all.getLast().path;
    }

    Path lastWithKey(AccountId account) {
        return all.reversed().stream()
                .filter(it -> hasKey(it, account))
                .findFirst()
                .orElseThrow()
                .path;
    }

    private static boolean hasKey(Backup backup, AccountId account) {
        return backup.accounts.stream().anyMatch(it -> it.id.equals(account) && it.hasKey);
    }

    void restoreLast() throws IOException {
        server.stop();
        PrivateFiles.deleteDirectory(server.data.resolve("store"));
        server.must("restore %s --config=%s".formatted(last(), config));
        server.start();
    }

    /**
     * The server must be stopped. Only the active master key is at hand. Nothing is taken over, so
     * only the lack of its key keeps an erased account closed.
     */
    void rehearse(int month, Set<AccountId> erased) throws IOException {
        Backup backup = all.get(month - 1);
        Path original = server.data;
        server.data = Files.createDirectories(folder.resolve("rehearsals")).resolve("data");
        String later = backup.path.equals(last()) ? "" : " --keys-from=" + last();
        String said = server.must("restore %s --config=%s%s".formatted(backup.path, config, later));
        server.start();
        server.must("cluster adopt --rehearsal --as-backed-up");
        String status = server.run("encryption status").output();
        for (Account it : backup.accounts) {
            String subject = it.name + " in " + backup.path.getFileName();
            if (erased.contains(it.id)) {
                assertTrue(said.contains(it.name), subject + ": " + said);
                assertTrue(
                        status.contains(it.name + ": its data key is missing"),
                        subject + ": " + status);
                assertEquals(4, server.deliver(it.name, "deferred"), subject);
            } else {
                assertEquals(it.words, server.words(it.name), subject);
                server.must("account verify --content " + it.name);
            }
        }
        server.stop();
        PrivateFiles.deleteDirectory(server.data);
        server.data = original;
    }

    /**
     * The accounts whose data key these master keys open in some backup, with such a backup. It
     * tries each key on each form, whatever the chain says.
     */
    Map<AccountId, String> openedBy(List<SealingKey> masters) {
        List<AccountId> accounts =
                all.stream()
                        .flatMap(it -> it.accounts.stream())
                        .map(Account::id)
                        .distinct()
                        .toList();
        Map<AccountId, String> opened = new HashMap<>();
        for (Backup backup : all) {
            try (Store store =
                    EmbeddedStore.openToRead(
                            EmbeddedConfig.in(backup.path), EncryptionConfig.NONE)) {
                var rows =
                        new KeyRows(
                                store.accounts().registry(), MasterKeys.NONE, new SecureRandom());
                accounts.stream()
                        .filter(it ->
                                forms(rows, it).stream().anyMatch(form -> opens(masters, it, form)))
                        .forEach(it -> opened.put(it, backup.path.toString()));
            }
        }
        return opened;
    }

    private static List<Octets> forms(KeyRows rows, AccountId account) {
        try {
            return rows.find(account).stream().flatMap(it -> it.forms().values().stream()).toList();
        } catch (MailException damage) {
            damage.rethrowUnless(MailError.CORRUPTION);
            return List.of();
        }
    }

    private static boolean opens(List<SealingKey> masters, AccountId account, Octets form) {
        byte[] place = ("data key " + account).getBytes(StandardCharsets.US_ASCII);
        return masters.stream().anyMatch(it -> it.open(form, 0, form.size(), place).isPresent());
    }
}
