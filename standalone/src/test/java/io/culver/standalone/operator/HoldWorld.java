package io.culver.standalone.operator;

import io.culver.model.AccountId;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The installations of a {@link HoldSimulation} and their clock, which stands still between steps:
 * so twins record the same times.
 */
final class HoldWorld implements AutoCloseable {
    final RandomGenerator random;
    final ManualClock clock = new ManualClock();
    final Instant beginning = clock.instant();
    final List<String> story = new ArrayList<>();
    final List<Twins> installations = new ArrayList<>();

    /** Where and when a message has arrived. */
    record Arrival(AccountId account, Instant time) {}

    /** Of all messages. */
    final Map<String, Arrival> words = new LinkedHashMap<>();

    private final Path folder;
    private int files;

    /** Where the next step is taken. */
    Twins here;

    HoldWorld(long seed, Path folder) throws IOException {
        this.folder = folder;
        random = new SplittableRandom(seed);
        here = new Twins(folder.resolve("a"), clock, story);
        installations.add(here);
    }

    /** The second installation starts when it is needed. */
    Twins elsewhere() throws IOException {
        if (installations.size() == 1) {
            installations.add(new Twins(folder.resolve("b"), clock, story));
        }
        return installations.get(1 - installations.indexOf(here));
    }

    <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(oneOf(all));
    }

    <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    Path newFile() {
        return folder.resolve("file" + ++files);
    }

    /** The word of a message that the account gets now. */
    String newMail(Custody.Account account) {
        String word = Letters.word(words.size() + 1);
        words.put(word, new Arrival(account.id, clock.instant()));
        here.custody.has(account, Set.of(word), clock.instant());
        story.add("  %s gets %s".formatted(account.name, word));
        return word;
    }

    /** Lets time pass, and all installations sweep. */
    void pass(Duration time) {
        story.add("  " + time + " pass");
        Instant end = clock.instant().plus(time);
        // Releases count no jump of the clock.
        while (clock.instant().isBefore(end)) {
            clock.advance(
                    Collections.min(
                            List.of(Duration.ofDays(1), Duration.between(clock.instant(), end))));
            installations.forEach(it -> it.held.node().holds().countReleases());
        }
        for (Twins twins : installations) {
            twins.held.sweep();
            twins.free.sweep();
        }
    }

    @Override
    public void close() {
        installations.forEach(Twins::close);
    }
}
