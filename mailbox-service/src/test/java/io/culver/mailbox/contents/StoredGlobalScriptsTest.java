package io.culver.mailbox.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.GlobalScripts.Place;
import io.culver.model.sieve.UserScripts;
import io.culver.testkit.ManualClock;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Two nodes with one store. */
class StoredGlobalScriptsTest {
    private final ManualClock clock = new ManualClock();
    private final Rows rows = new Rows();
    private final StoredGlobalScripts one = new StoredGlobalScripts(rows, clock, new Random(1));
    private final StoredGlobalScripts other = new StoredGlobalScripts(rows, clock, new Random(2));

    /** The memory store, which can be away, or lose each race. */
    private static final class Rows implements IndexManifests {
        private final IndexManifests store = MemoryStore.open().indexManifests();
        private int reads;
        private boolean isAway;
        private boolean isContended;

        @Override
        public Optional<IndexManifest> find(AccountId account) {
            reads++;
            if (isAway) {
                throw new MailException(MailError.UNAVAILABLE, "away");
            }
            return store.find(account);
        }

        @Override
        public Optional<IndexManifest> findQuickly(AccountId account) {
            return find(account);
        }

        @Override
        public boolean swap(AccountId account, Optional<UUID> expected, IndexManifest next) {
            return !isContended && store.swap(account, expected, next);
        }

        @Override
        public boolean delete(AccountId account, UUID expected) {
            return store.delete(account, expected);
        }
    }

    @Test
    void aChangeAppliesAtOnceAtItsNodeAndSoonAtOthers() {
        assertEquals(GlobalScripts.NONE, one.recent());
        assertEquals(GlobalScripts.NONE, other.recent());

        one.put(Place.BEFORE, "keep; # ä");
        int reads = rows.reads;
        assertEquals("keep; # ä", one.recent().before());
        assertEquals(GlobalScripts.NONE, other.recent());
        assertEquals(reads, rows.reads);

        clock.advance(StoredGlobalScripts.KEPT);
        assertEquals(one.recent(), other.recent());
    }

    @Test
    void eachScriptIsChangedAlone() {
        one.put(Place.BEFORE, "keep;");
        String version = one.recent().version();
        other.put(Place.AFTER, "stop;");
        assertEquals(
                List.of("keep;", "stop;"), List.of(one.current().before(), one.current().after()));
        assertNotEquals(version, one.current().version());

        one.put(Place.BEFORE, "");
        one.put(Place.AFTER, "");
        assertEquals(GlobalScripts.NONE, other.current());
    }

    @Test
    void theLastKnownScriptsApplyWhileTheStoreIsAway() {
        one.put(Place.BEFORE, "keep;");
        rows.isAway = true;
        clock.advance(StoredGlobalScripts.KEPT);

        assertEquals("keep;", one.recent().before());
        assertThrows(MailException.class, other::recent);
    }

    @Test
    void refusesWhatItCannotStore() {
        String longest = "#".repeat(UserScripts.OCTETS_MAX);
        one.put(Place.BEFORE, longest);
        one.put(Place.AFTER, longest);

        assertEquals(MailError.TOO_BIG, refusal(longest + "#"));
        assertEquals(MailError.INVALID, refusal("#\0"));
        rows.isContended = true;
        assertEquals(MailError.UNAVAILABLE, refusal("keep;"));
        assertEquals(longest, other.current().before());
    }

    private MailError refusal(String text) {
        return assertThrows(MailException.class, () -> one.put(Place.BEFORE, text)).error();
    }
}
