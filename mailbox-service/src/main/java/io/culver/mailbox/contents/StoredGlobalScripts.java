package io.culver.mailbox.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.UserScripts;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Sieve scripts for all users, in the store. They are one row beside the manifests of search
 * indexes, under an id that no account has: both texts in UTF-8, with a NUL between them.
 * Thread-safe.
 */
public final class StoredGlobalScripts {
    /** How long deliveries use the scripts that this node has read. */
    static final Duration KEPT = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(StoredGlobalScripts.class);
    public static final AccountId ROW = IndexManifests.GLOBAL_SCRIPTS;
    private static final String SEPARATOR = "\0";

    /** Attempts at a change while other commands change the scripts, too. */
    private static final int ATTEMPTS = 10;

    private final IndexManifests rows;
    private final Clock clock;
    private final RandomGenerator random;
    private final AtomicReference<Optional<Read>> last = new AtomicReference<>(Optional.empty());

    private volatile BooleanSupplier isSuspended = () -> false;

    private record Read(GlobalScripts scripts, Instant at) {}

    public StoredGlobalScripts(IndexManifests rows, Clock clock, RandomGenerator random) {
        this.rows = rows;
        this.clock = clock;
        this.random = random;
    }

    /** Sets when deliveries run neither script. */
    public void suspendWhile(BooleanSupplier condition) {
        isSuspended = condition;
    }

    /**
     * The scripts as they were at most {@link #KEPT} ago. While they cannot be read, the last known
     * ones apply, so that one row does not hold up the mail of all accounts.
     */
    GlobalScripts recent() {
        GlobalScripts scripts = lastRead();
        return scripts.equals(GlobalScripts.NONE) || isSuspended.getAsBoolean()
                ? GlobalScripts.NONE
                : scripts;
    }

    private GlobalScripts lastRead() {
        Optional<Read> known = last.get();
        Instant now = clock.instant();
        if (known.isPresent()
                && Duration.between(known.get().at(), now).abs().compareTo(KEPT) < 0) {
            return known.get().scripts();
        }
        GlobalScripts scripts;
        try {
            scripts = current();
        } catch (MailException failure) {
            scripts = known.orElseThrow(() -> failure).scripts();
            now = clock.instant();
            log.atWarn()
                    .addKeyValue("reason", failure.getMessage())
                    .log("Sieve scripts for all users cannot be read; the last known ones apply");
        }
        last.compareAndSet(known, Optional.of(new Read(scripts, now))); // a change meanwhile wins
        return scripts;
    }

    /** Reads the scripts from the store. */
    public GlobalScripts current() {
        return decode(rows.find(ROW));
    }

    public static GlobalScripts decode(Optional<IndexManifest> row) {
        if (row.isEmpty()) {
            return GlobalScripts.NONE;
        }
        String[] texts = new String(row.get().octets().toArray(), UTF_8).split(SEPARATOR, 2);
        return texts[0].isEmpty() && texts[1].isEmpty()
                ? GlobalScripts.NONE
                : new GlobalScripts(row.get().version().toString(), texts[0], texts[1]);
    }

    /**
     * Replaces a script. Fails with {@code TOO_BIG} or {@code INVALID}; its syntax is not checked.
     *
     * @param text empty to delete it
     */
    public void put(Place place, String text) {
        if (text.getBytes(UTF_8).length > UserScripts.OCTETS_MAX) {
            throw new MailException(
                    MailError.TOO_BIG, "A script can have " + UserScripts.OCTETS_MAX + " octets");
        }
        if (text.contains(SEPARATOR)) {
            throw new MailException(MailError.INVALID, "A script cannot contain NUL");
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<IndexManifest> row = rows.find(ROW);
            GlobalScripts old = decode(row);
            String both =
                    place == Place.BEFORE
                            ? text + SEPARATOR + old.after()
                            : old.before() + SEPARATOR + text;
            var next =
                    new IndexManifest(
                            new UUID(random.nextLong(), random.nextLong()),
                            Octets.wrap(both.getBytes(UTF_8)));
            if (rows.swap(ROW, row.map(IndexManifest::version), next)) {
                last.set(Optional.of(new Read(decode(Optional.of(next)), clock.instant())));
                return;
            }
        }
        throw new MailException(
                MailError.UNAVAILABLE, "Other commands keep changing the scripts for all users");
    }
}
