package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.MailParts;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.standalone.erasure.Traces;
import io.culver.storage.catalogue.Section;
import io.culver.testkit.Eventually;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * One installation, twice: both get the same commands at the same time, but only one gets legal
 * holds.
 */
final class Twins implements AutoCloseable {
    static final String DOMAIN = "example.org";

    /**
     * The administrators who must not learn of holds: of all domains, of the domain, and its
     * support.
     */
    static final String ROOT = "root";

    static final String PANEL = "panel";
    static final String SUPPORT = "support";

    final Twin held;
    final Twin free;
    final Custody custody = new Custody();

    private final Path keyFile;
    private final MasterKeyFile masters;
    private final List<String> story;
    private int keys = 1;

    Twins(Path folder, Clock clock, List<String> story) throws IOException {
        this.story = story;
        keyFile = Files.writeString(Files.createDirectories(folder).resolve("keys"), key(keys));
        masters = new MasterKeyFile(folder.resolve("master-keys"));
        held = new Twin(folder.resolve("held"), clock, keyFile, masters);
        free = new Twin(folder.resolve("free"), clock, keyFile, masters);
        each(it -> it.administrator("add", ROOT, Map.of()));
        for (String officer : List.of(Officers.FIRST, Officers.SECOND)) {
            each(it -> it.administrator("add", officer, Map.of("rights", List.of("holds"))));
        }
        assertTrue(
                call(
                        ROOT,
                        "receiver add",
                        Map.of("name", "hook", "kinds", List.of("account", "task"))));
        addDomain();
        // The task that onlookers ask for by its number.
        assertTrue(call(ROOT, "account verify", Map.of("all", true)));
    }

    private static String key(int number) {
        return Base64.getEncoder().encodeToString(ByteBuffer.allocate(32).putInt(number).array())
                + "\n";
    }

    void addDomain() throws IOException {
        assertTrue(call(ROOT, "domain add", Map.of("domain", DOMAIN)));
        each(it -> it.administrator("add", PANEL, Map.of("domains", List.of(DOMAIN))));
        each(it ->
                it.administrator(
                        "add", SUPPORT, Map.of("domains", List.of(DOMAIN), "support", true)));
    }

    void each(Twin.Action action) throws IOException {
        action.on(held);
        action.on(free);
    }

    /** The twin of this installation that is in the same run as a twin of another. */
    Twin like(Twin other) {
        return other.site.toString().equals(held.site.toString()) ? held : free;
    }

    /**
     * Runs a command of somebody who must get the same answer from both. Returns whether it has
     * succeeded.
     */
    boolean call(String caller, String command, Map<String, ?> arguments) {
        return call(caller, command, _ -> arguments);
    }

    boolean call(String caller, String command, Function<Twin, Map<String, ?>> arguments) {
        Map<String, ?> given = arguments.apply(held);
        JsonNode answer = held.call(caller, command, given);
        story.add("  %s: %s %s -> %s".formatted(caller, command, given, answer));
        assertEquals(
                Onlookers.comparable(free.call(caller, command, arguments.apply(free))),
                Onlookers.comparable(answer),
                "a hold shows in " + command);
        return Twin.isDone(answer);
    }

    /**
     * Runs a command of the operator, which a hold may refuse. The other twin then does not get it.
     */
    boolean operate(Function<Twin, String> command) {
        Site.Ended ended = held.site.run(command.apply(held));
        story.add("  operator: %s -> %s".formatted(command.apply(held), ended));
        if (ended.exit() == 0) {
            free.site.must(command.apply(free));
        }
        return ended.exit() == 0;
    }

    /**
     * Replaces the key of old mail as the manual says. Meanwhile the bucket loses all objects that
     * nothing names.
     */
    void rotateKey() throws IOException {
        keys++;
        Files.writeString(keyFile, key(keys) + key(keys - 1));
        each(it -> {
            it.ageLastGap();
            it.restart("objects.round=1s", "objects.audit=0s", "objects.keep=0s");
            it.bucket.forgetOtherCopies();
        });
        // One round notes an unnamed object, and the next one deletes it.
        each(it ->
                Eventually.eventually(() ->
                        it.site.meters().counter("culver_objects_rounds_total").count() >= 2));
        Files.writeString(keyFile, key(keys));
        each(Twin::restart);
        custody.duties.forEach(
                it -> assertDoesNotThrow(() -> readAll(it.account()), Officers.LOST + it.matter()));
    }

    boolean isEncrypted() {
        return held.site.must("encryption status --summary").contains("encryption: on");
    }

    /** Encrypts both stores if they are plain, and shreds what it can with a new master key. */
    void rotateMasterKey(ManualClock clock) throws IOException {
        assertTrue(isEncrypted() || operate(_ -> masters.enable()));
        masters.addKey();
        assertTrue(operate(_ -> masters.rotate()));
        clock.advance(Duration.ofSeconds(2));
        each(it -> new LastBackup(clock.instant()).writeTo(it.site.registry()));
        List<Integer> keys = masters.numbers();
        // It is refused in the week after a restore.
        if (keys.stream()
                .skip(1)
                .allMatch(
                        it -> operate(_ -> "encryption retire " + MasterKeyFile.fingerprint(it)))) {
            masters.set(keys.subList(0, 1));
        }
    }

    /** An export would retry for minutes before it reports a missing key. */
    private void readAll(AccountId account) {
        MailParts mail = held.core().mail();
        List<EmailId> emails = new ArrayList<>();
        mail.owners()
                .shipped(account)
                .replay((_, _, entry) -> {
                    entry.change().contents().forEach(it -> emails.add(it.email()));
                    return true;
                });
        for (var meta : mail.store().messages().get(account, emails).found().entrySet()) {
            var _ =
                    mail.store()
                            .blobs()
                            .beginnings(account, Map.of(meta.getKey(), meta.getValue().blob()));
        }
    }

    /** Both stores have the same mail, and rows of each account in the same places. */
    void requireEqualStores(Collection<String> words) throws IOException {
        assertEquals(
                stored(free, words), stored(held, words), "the stores differ after the release");
    }

    private static Map<String, Object> stored(Twin twin, Collection<String> words)
            throws IOException {
        Map<String, Object> all = new TreeMap<>();
        Path copy = twin.site.data().resolveSibling(twin.site + "-end");
        twin.site.must("backup " + Files.createDirectories(copy).resolve("store"));
        all.put("mail", new Traces().words(words).inRows(copy).places().keySet());
        for (int i = 0; i < twin.accounts.size(); i++) {
            Map<String, SortedSet<String>> rows =
                    new Traces().id(twin.accounts.get(i).value()).inRows(copy).places();
            all.put(
                    "sections of account " + i,
                    twin.site.rows().usedBy(twin.accounts.get(i)).stream()
                            .map(Section::form)
                            .sorted()
                            .toList());
            all.put(
                    "tables of account " + i,
                    rows.values().stream()
                            .flatMap(Set::stream)
                            .map(Twins::familyOf)
                            .collect(Collectors.toCollection(TreeSet::new)));
        }
        return all;
    }

    private static String familyOf(String place) {
        return place.split(" ", 3)[1];
    }

    @Override
    public void close() {
        held.close();
        free.close();
    }
}
