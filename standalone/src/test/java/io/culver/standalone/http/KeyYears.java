package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.Encryption;
import io.culver.model.AccountId;
import io.culver.standalone.http.KeyedServer.Loss;
import io.culver.storage.codec.SealingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An operator who follows the guide month by month, and keeps each month's backup. The seed decides
 * who comes and goes, and which keys are lost.
 */
final class KeyYears {
    private static final Pattern OLDER = Pattern.compile("older master key, not retired: (\\w+)");

    /** The keys in the safe copy: backups of 35 days need the two before the active one. */
    private static final int SAFE = 3;

    /** The story keeps this many lines of a command's output. */
    private static final int LINES = 6;

    final RowKinds rows;

    /** For the report of a failure. */
    final List<String> story = new ArrayList<>();

    private final KeyedServer server;
    private final KeptBackups backups;
    private final RandomGenerator random;
    private final Path folder;
    private final Path safeCopy;

    /** The newest first. Culver gets no other master key. */
    private final List<String> safe = new ArrayList<>();

    /** Only to show that the check of the shredding can fail. */
    private final List<String> destroyed = new ArrayList<>();

    /** The words of each account's mail. */
    private final Map<String, List<String>> mail = new LinkedHashMap<>();

    /** The month in which each account was erased. */
    private final Map<AccountId, Integer> erased = new HashMap<>();

    /** An account whose key stays lost until the next month. */
    private Optional<String> waiting = Optional.empty();

    private int month;
    private int words;

    KeyYears(long seed, Path folder, KeyedServer server, OtherServers others) throws Exception {
        random = new SplittableRandom(seed);
        this.server = server;
        this.folder = folder;
        safeCopy = folder.resolve("safe-copy");
        safe.addAll(Files.readAllLines(server.keyFile));
        KeyedServer.writeKeys(safeCopy, safe);
        backups = new KeptBackups(server, folder);
        rows = new RowKinds(server);
        rows.useEachFeature(folder, others);
        mail.put(NAME, new ArrayList<>());
        for (int i = 0; i < 3; i++) {
            add("early" + i + "@example.org");
        }
    }

    private void note(String step) {
        String beginning = step.strip().lines().limit(LINES).collect(Collectors.joining("\n"));
        story.add("month %s: %s".formatted(month, beginning));
    }

    private void add(String name) throws IOException {
        server.add(name);
        server.must("account person " + name + " Person" + words);
        deliver(name);
    }

    private void deliver(String name) throws IOException {
        String word = "w" + ++words;
        assertEquals(2, server.deliver(name, word), name);
        mail.computeIfAbsent(name, _ -> new ArrayList<>()).add(word);
    }

    /** Never the account with all features, whose rows are to last. */
    private String anyUser() {
        List<String> all =
                mail.keySet().stream()
                        .filter(it -> !it.equals(NAME) && !waiting.equals(Optional.of(it)))
                        .toList();
        return all.get(random.nextInt(all.size()));
    }

    /** From one rotation to the next. */
    void passMonth() throws Exception {
        month++;
        if (waiting.isPresent()) {
            recover(waiting.get(), backups.lastWithKey(server.idOf(waiting.get())));
            waiting = Optional.empty();
        }
        loseKey();
        if (month % 12 == 7) {
            loseStore();
        }
        if (month > 1) {
            erase(anyUser());
        }
        if (month % 6 == 3) {
            waiting = Optional.of(anyUser()); // its key is lost in the rotation and in its backup
            lose(waiting.get());
        }
        add("new" + month + "@example.org");
        deliver(anyUser());
        if (month % 2 == 0) {
            server.must("objects move");
        }
        // The first rotation meets the rows that last only for days.
        server.advance(Duration.ofDays(month == 1 ? 0 : 31));
        server.runRound("files"); // in a real month, expired files do not stay
        if (month % 6 == 4) {
            server.runRounds(); // they also delete the files that an erasure without a key has left
        }
        rotate();
        checkMail();
        if (month == 1) {
            rows.checkAfterFirstRotation(folder);
        }
        if (month % 6 == 0) {
            rehearse(List.of(1 + random.nextInt(month)));
        }
    }

    private void lose(String name) throws IOException {
        Loss loss = List.of(Loss.values()).get(random.nextInt(Loss.values().length));
        note(name + " loses its key: " + loss);
        server.lose(server.idOf(name), loss);
        assertEquals(4, server.deliver(name, "deferred"));
        server.fails("encryption status", name + ": its data key is missing");
    }

    private void loseKey() throws IOException {
        if (month % 12 == 5) {
            note("the installation loses its key");
            server.lose(Encryption.INSTALLATION, Loss.DELETED);
            server.fails("encryption status", "data key of the installation");
            recover("--installation", backups.last());
        } else if (month % 2 == 0) {
            String name = anyUser();
            Path from = backups.lastWithKey(server.idOf(name));
            deliver(name); // newer than any backup
            lose(name);
            recover(name, from);
        }
    }

    private void recover(String name, Path backup) {
        note("recovers " + name + " from " + backup.getFileName());
        server.must(
                "encryption recover-key %s --from=%s --safe-copy=%s"
                        .formatted(name, backup, safeCopy));
        server.must("encryption status");
    }

    /** The last backup is older than the retirement that followed it. */
    private void loseStore() throws IOException {
        note("restores the last backup");
        KeyedServer.writeKeys(server.keyFile, safe);
        backups.restoreLast();
        server.must("cluster adopt");
        server.must("objects adopt");
    }

    private void erase(String name) throws IOException {
        AccountId id = server.idOf(name);
        if (month % 12 == 4) {
            lose(name);
        }
        note("erases " + name);
        server.must("account delete --now " + name);
        server.purge(id);
        mail.remove(name);
        erased.put(id, month);
    }

    /** The six steps, while an export and uploads wait. The second also meets unfinished work. */
    private void rotate() throws Exception {
        Runnable download = rows.leaveFiles(anyUser(), month);
        safe.addFirst(KeyedServer.newKey());
        KeyedServer.writeKeys(safeCopy, safe);
        List<String> inFile = new ArrayList<>(Files.readAllLines(server.keyFile));
        inFile.addFirst(safe.getFirst());
        KeyedServer.writeKeys(server.keyFile, inFile);
        String rotate = "encryption rotate --safe-copy=" + safeCopy;
        try (var _ = new BusyAccount(server, month)) {
            rows.noteKinds();
            note(waiting.isEmpty() ? server.must(rotate) : server.run(rotate).output());
        }
        server.advance(Duration.ofSeconds(1));
        backups.take(month, mail, waiting);
        rows.noteHiddenRows(backups.last());
        OLDER.matcher(server.run("encryption status --summary").output())
                .results()
                .forEach(it -> note(server.must("encryption retire " + it.group(1))));
        KeyedServer.writeKeys(server.keyFile, safe.subList(0, 1));
        if (safe.size() > SAFE) {
            destroyed.add(safe.removeLast());
            KeyedServer.writeKeys(safeCopy, safe);
        }
        server.restart(); // a running node remembers the old key
        assertFalse(server.run("encryption status --summary").output().contains("not retired"));
        download.run();
        if (waiting.isEmpty()) {
            rows.requireReadable();
        }
    }

    private void checkMail() {
        mail.forEach((name, expected) -> {
            if (!waiting.equals(Optional.of(name))) {
                assertEquals(expected, server.words(name), name);
            }
        });
        if (waiting.isEmpty()) {
            server.must("account verify --content --all");
            assertTrue(server.must("encryption status").contains("plain data: 0 of"));
        }
    }

    /** Restores the backups of these months beside the store, with the keys of the last one. */
    void rehearse(List<Integer> months) throws IOException {
        server.stop();
        for (int it : months) {
            note("rehearses with the backup of month " + it);
            backups.rehearse(it, erased.keySet());
        }
        server.start();
    }

    /**
     * Checks the erased accounts that the guide promises to be shredded by now, and returns their
     * number: the master key that was active at their erasure is destroyed.
     */
    int checkShredding() {
        List<AccountId> due =
                erased.entrySet().stream()
                        .filter(it -> it.getValue() + SAFE - 1 <= month)
                        .map(Map.Entry::getKey)
                        .toList();
        Map<AccountId, String> readable = backups.openedBy(parsed(safe));
        due.forEach(it ->
                assertFalse(
                        readable.containsKey(it),
                        () -> it + " is not shredded in " + readable.get(it)));
        mail.keySet().forEach(it -> assertTrue(readable.containsKey(server.idOf(it)), it));
        assertTrue(backups.openedBy(parsed(destroyed)).keySet().containsAll(due));
        return due.size();
    }

    private static List<SealingKey> parsed(List<String> keys) {
        return keys.stream().map(it -> new SealingKey(Base64.getDecoder().decode(it))).toList();
    }
}
