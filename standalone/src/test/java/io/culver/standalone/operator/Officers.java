package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tools.jackson.databind.JsonNode;

/**
 * Two officers, who use only the twin with holds. Checks what they get, and that neither gets it
 * alone.
 */
final class Officers {
    static final String FIRST = "olga";
    static final String SECOND = "otto";

    static final String LOST = "mail is lost to ";

    private static final Pattern WAITS = Pattern.compile("request (\\d+) waits");

    private final HoldWorld world;
    private int matters;

    Officers(HoldWorld world) {
        this.world = world;
    }

    @CanIgnoreReturnValue
    private JsonNode call(String officer, String command, Map<String, ?> arguments) {
        JsonNode answer = world.here.held.call(officer, command, arguments);
        world.story.add("  %s: %s %s -> %s".formatted(officer, command, arguments, answer));
        return answer;
    }

    /** Opens a matter. Only an account that follows another server may be refused. */
    boolean hold(Custody.Account account) {
        String matter = "matter" + ++matters;
        JsonNode answer =
                call(
                        FIRST,
                        "hold add",
                        Map.of(
                                "matter",
                                matter,
                                "accounts",
                                List.of(account.name),
                                "ids",
                                List.of(account.id.toString())));
        if (!Twin.isDone(answer)) {
            assertTrue(answer.toString().contains("follows another server"), "a hold is refused");
            return false;
        }
        world.here.custody.hold(matter, account);
        return true;
    }

    /** The first approval is withdrawn, and the second lapses before it is used. */
    boolean releaseLate(String matter) {
        if (isReleased(matter)) {
            return false;
        }
        Map<String, Object> first = approve("hold release", Map.of("matter", matter));
        assertTrue(Twin.isDone(call(SECOND, "hold withdraw", first)));
        approve("hold release", Map.of("matter", matter));
        world.pass(Duration.ofDays(7));
        release(matter);
        return true;
    }

    private boolean isReleased(String matter) {
        JsonNode accounts = call(FIRST, "hold show", Map.of("matter", matter)).path("accounts");
        return accounts.findValues("released").size() == accounts.size();
    }

    private void release(String matter) {
        var _ = withFourEyes("hold release", Map.of("matter", matter));
        world.here.custody.release(matter, world.clock.instant());
    }

    void releaseAll() {
        call(FIRST, "hold list", Map.of()).findValuesAsString("matter").stream()
                .filter(it -> !isReleased(it))
                .forEach(this::release);
    }

    /** Returns the words of the exported mail. */
    Set<String> export(String matter) {
        Set<String> exported = new TreeSet<>();
        files(withFourEyes("hold export", Map.of("matter", matter)))
                .forEach((name, text) -> {
                    if (name.endsWith(".eml")) {
                        String word = Letters.wordsIn(text).iterator().next();
                        assertTrue(
                                text.endsWith(Letters.text(word)),
                                "the export has changed " + word);
                        assertTrue(
                                name.contains(arrival(word).account().toString()),
                                "the export has another's " + word);
                        exported.add(word);
                    }
                });
        List<String> lost =
                world.here
                        .custody
                        .of(matter)
                        .flatMap(it -> it.owed().stream())
                        .filter(it -> !exported.contains(it))
                        .toList();
        assertEquals(List.of(), lost, LOST + matter);
        return exported;
    }

    private HoldWorld.Arrival arrival(String word) {
        return Objects.requireNonNull(world.words.get(word));
    }

    /** A matter can have more than it owes, so the scan is of its export. */
    boolean search(String matter) {
        List<String> all = List.copyOf(export(matter));
        if (all.isEmpty()) {
            return false;
        }
        Instant time = arrival(world.oneOf(all)).time();
        search(
                matter,
                "since",
                time.toString(),
                all.stream().filter(it -> !arrival(it).time().isBefore(time)));
        search(
                matter,
                "before",
                time.toString(),
                all.stream().filter(it -> arrival(it).time().isBefore(time)));
        new TreeMap<>(
                        Map.of(
                                "from",
                                world.oneOf(Letters.SENDERS),
                                "subject",
                                world.oneOf(all),
                                "text",
                                world.oneOf(Letters.FRUITS)))
                .forEach((criterion, text) ->
                        search(
                                matter,
                                criterion,
                                List.of(text),
                                all.stream().filter(it -> Letters.text(it).contains(text))));
        return true;
    }

    private void search(String matter, String criterion, Object value, Stream<String> expected) {
        Map<String, Object> arguments = Map.of("matter", matter, criterion, value);
        approve("hold search", arguments);
        requireWaiting(FIRST, "hold search", Map.of("matter", matter));
        String index = files(use("hold search", arguments)).getOrDefault("index.csv", "");
        assertEquals(
                expected.collect(Collectors.toSet()),
                Letters.wordsIn(index),
                "a search differs from a scan");
    }

    /** Downloads the result of a task, which nobody else can. */
    private Map<String, String> files(JsonNode task) {
        String key = task.at("/result/file").asString();
        for (String other : List.of(Twins.ROOT, SECOND)) {
            assertThrows(
                    MailException.class,
                    () -> world.here.held.client(other).download(key),
                    "two eyes suffice for a download");
        }
        var octets = new ByteArrayOutputStream();
        world.here.held.client(FIRST).download(key).writeTo(octets);
        Map<String, String> files = new TreeMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(octets.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    private JsonNode withFourEyes(String command, Map<String, Object> arguments) {
        approve(command, arguments);
        return use(command, arguments);
    }

    private JsonNode use(String command, Map<String, Object> arguments) {
        JsonNode answer = call(FIRST, command, arguments);
        assertTrue(Twin.isDone(answer), "what was approved has failed");
        return answer;
    }

    /**
     * Before the second officer approves, the first tries all that one person can. Returns the
     * arguments that name the request.
     */
    private Map<String, Object> approve(String command, Map<String, Object> arguments) {
        Map<String, Object> request =
                Map.of(
                        "matter",
                        Objects.requireNonNull(arguments.get("matter")),
                        "request",
                        requireWaiting(FIRST, command, arguments));
        Stream.of(world.here.held, world.here.free)
                .forEach(it -> it.administrator("renew", FIRST, Map.of()));
        call(FIRST, "hold approve", request);
        assertFalse(
                world.here.call(Twins.ROOT, "hold approve", request),
                "two eyes suffice with an administrator");
        requireWaiting(FIRST, command, arguments);
        assertTrue(Twin.isDone(call(SECOND, "hold approve", request)));
        requireWaiting(SECOND, command, arguments);
        return request;
    }

    /** Returns the number of the request. */
    @CanIgnoreReturnValue
    private long requireWaiting(String officer, String command, Map<String, Object> arguments) {
        String answer = call(officer, command, arguments).path("refused").asString();
        assertFalse(answer.startsWith("NO_SUCH_ACCOUNT"), LOST + arguments);
        Matcher refusal = WAITS.matcher(answer);
        assertTrue(refusal.find(), "two eyes suffice for " + command);
        return Long.parseLong(refusal.group(1));
    }
}
