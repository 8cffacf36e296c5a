package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.util.concurrent.Futures;
import io.culver.model.AccountId;
import io.culver.standalone.Commands;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Runs commands while a client appends mail, and inspects the sites after each. A seed decides all
 * but the races.
 */
final class Desk implements AutoCloseable {
    /** Nobody types two commands within a second, and UIDVALIDITY counts seconds. */
    private static final Duration PER_COMMAND = Duration.ofSeconds(2);

    final RandomGenerator random;
    final Ledger ledger = new Ledger();
    final List<Site> sites = new ArrayList<>();

    /** For the report of a failure. */
    final List<String> story = new ArrayList<>();

    private final Inspection inspection = new Inspection(ledger);
    private final Map<Site, Map<AccountId, String>> validities = new HashMap<>();
    private final AheadClock clock = new AheadClock();
    private int words;

    /** Changes the model after a command has succeeded. */
    interface Effect {
        /**
         * Takes the accounts as they were before the command; the client's message is possible in
         * them.
         */
        void of(Map<AccountId, Expected> before) throws IOException;
    }

    Desk(long seed) throws IOException {
        random = new SplittableRandom(seed);
    }

    Site open(Path data, String... keys) throws IOException {
        sites.add(openStandby(data, keys));
        return sites.getLast();
    }

    /** A site that the caller closes. */
    Site openStandby(Path data, String... keys) throws IOException {
        Stream<String> forImports =
                Commands.withCredentialKey().values().stream()
                        .map(it -> "mailbox.credential-keys=" + it);
        return new Site(
                data, clock, Stream.concat(forImports, Stream.of(keys)).toArray(String[]::new));
    }

    <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    /** They do not sort in the order of their arrival. */
    String newWord() {
        return "w%sn%sx".formatted(random.nextInt(10), ++words);
    }

    /** Returns whether the command has succeeded. Otherwise it must have changed nothing. */
    boolean run(Site site, String command, Effect effect) throws IOException {
        Optional<Expected> user = any(site.all(false));
        String word = newWord();
        user.ifPresent(
                it -> site.change(it.id(), now -> now.with(mail -> mail.perhaps(Set.of(word)))));
        Map<AccountId, Expected> before = new LinkedHashMap<>(site.accounts);
        var appending =
                new FutureTask<>(
                        user.<Callable<Boolean>>map(it -> appending(site.logIn(it.name()), word))
                                .orElse(() -> false));
        Thread.startVirtualThread(appending);
        Site.Ended ended = site.run(command);
        story.add(
                "%s: %s -> %s %s"
                        .formatted(site, command, ended.exit(), ended.output().replace('\n', ' ')));
        if (Futures.getUnchecked(appending)) {
            story.add("  meanwhile %s got %s".formatted(user.orElseThrow().name(), word));
            site.change(user.orElseThrow().id(), it -> it.with(mail -> mail.with(Set.of(word))));
        }
        Map<Site, Map<AccountId, String>> earlier = new HashMap<>(validities);
        if (ended.exit() == 0) {
            effect.of(before);
        }
        for (Site each : command.contains("--to=") ? sites : List.of(site)) {
            inspect(each);
        }
        if (ended.exit() != 0) {
            assertEquals(earlier, validities, "a refused command has changed a UIDVALIDITY");
        }
        return ended.exit() == 0;
    }

    private static Callable<Boolean> appending(ImapClient client, String word) {
        return () -> {
            try (client) {
                return client.append("INBOX", Site.message(word)).status().startsWith("OK");
            } catch (UncheckedIOException _) {
                return false; // the command has ended the session
            }
        };
    }

    void inspect(Site site) throws IOException {
        clock.advance(PER_COMMAND);
        validities.remove(site);
        Map<AccountId, String> found = inspection.of(site);
        if (!found.isEmpty()) {
            validities.put(site, found);
        }
    }

    @Override
    public void close() {
        sites.forEach(Site::close);
        ledger.close();
    }

    /** The real time, and what was added. */
    static final class AheadClock extends Clock {
        private final AtomicLong millis = new AtomicLong();

        void advance(Duration time) {
            millis.addAndGet(time.toMillis());
        }

        @Override
        public Instant instant() {
            return Instant.now().plusMillis(millis.get());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
