package io.culver.node.frame.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.audit.AccessTrail.Kind;
import io.culver.node.frame.audit.AccessTrail.Step;
import io.culver.testkit.ManualClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrailRowsTest {
    private static final AccountId ID = new AccountId(new UUID(1, 2));
    private static final DirectoryEntry ADA =
            new DirectoryEntry(new LoginName("ada"), ID, PasswordHash.NONE);
    private static final TrailAuthor USER =
            TrailAuthor.user(Optional.of("192.0.2.1"), Optional.empty());

    private static final String OF_0_4 =
            """
            {"changes":[{"time":"2025-12-31T10:00:00Z","kind":"app_password_added","detail":"phone","by":"ada","byUser":true}\
            ,{"time":"2025-12-01T10:00:00Z","kind":"password_changed","by":"root"}]}\
            """;

    private final ManualClock clock = new ManualClock();
    private final Registry registry = MemoryStore.open().accounts().registry();
    private final TrailRows rows = new TrailRows(registry, clock);

    private void add(Kind kind, String detail, TrailAuthor by) {
        clock.advance(Duration.ofSeconds(1));
        rows.add(ID, List.of(AccessEvent.of(kind, detail)), by, Optional.empty());
    }

    private List<Step> shown() {
        return rows.page(ADA, Optional.empty(), 10_000).changes();
    }

    private static long count(Step step) {
        return step.repeated().map(AccessTrail.Repeated::count).orElse(1L);
    }

    private static TrailAuthor administrator(String name) {
        return TrailAuthor.administrator(Optional.of(new LoginName(name)));
    }

    private List<Registry.Row> swept() {
        List<Registry.Row> all = new ArrayList<>();
        for (DirectorySlice slice : DirectorySlice.ALL) {
            rows.dropOld(slice, () -> {});
            registry.forEach(slice, slice, all::add);
        }
        return all;
    }

    private void storeEarlier(String json) {
        assertTrue(
                registry.add(
                        new Registry.Row(
                                "access-000",
                                ID.toString(),
                                Octets.wrap(json.getBytes(StandardCharsets.UTF_8)))));
    }

    @Test
    void mergesWhatOneAuthorRepeats() {
        add(Kind.SECOND_FACTOR_OFF, "", USER);
        Instant first = clock.instant();
        add(Kind.SECOND_FACTOR_OFF, "", administrator("root"));
        add(Kind.SECOND_FACTOR_OFF, "", USER);

        assertEquals(2, shown().size());
        assertEquals(clock.instant(), shown().getFirst().time());
        assertEquals(
                Optional.of(new AccessTrail.Repeated(2, first)), shown().getFirst().repeated());
    }

    @Test
    void aUseCountsOnceAnHour() {
        for (int minute = 0; minute <= 60; minute++) {
            rows.add(
                    ID,
                    List.of(AccessEvent.of(Kind.MAIL_EXPORTED)),
                    USER,
                    Optional.of(TrailLimits.ONE_USE));
            assertEquals(minute < 60 ? 1 : 2, count(shown().getFirst()));
            clock.advance(Duration.ofMinutes(1));
        }
    }

    @Test
    void aFloodCostsOnlyLaterDetailsOfItsKindAndDay() {
        add(Kind.FORWARD_ADDED, "before", USER);
        for (int i = 0; i < 100; i++) {
            add(Kind.FORWARD_ADDED, "decoy" + i, USER);
        }
        add(Kind.FORWARD_ADDED, "lost", administrator("root"));
        Step other = shown().getFirst();
        add(Kind.APP_PASSWORD_ADDED, "other kind", USER);
        clock.advance(Duration.ofDays(1));
        add(Kind.FORWARD_ADDED, "next day", USER);

        assertTrue(other.abridged());
        assertEquals(Optional.of(new LoginName("root")), other.by());
        assertEquals(
                List.of("next day", "other kind", "before"),
                shown().stream()
                        .flatMap(it -> it.detail().stream())
                        .map(PrivateText::value)
                        .filter(it -> !it.startsWith("decoy"))
                        .toList());
        assertEquals(104, shown().stream().mapToLong(TrailRowsTest::count).sum());
        assertTrue(shown().size() < 30);
    }

    @Test
    void theLargestFloodFitsIntoARowAndIsCounted() {
        var day = new DayLines(List.of(), Optional.empty());
        TrailAuthor.Role[] roles = TrailAuthor.Role.values();
        for (Kind kind : Kind.values()) {
            for (int i = 0; i < 60; i++) {
                var name = new LoginName(i + "語".repeat(i == 0 ? 250 : 1));
                var event = AccessEvent.of(kind, "語\n".repeat(i == 0 ? 9_000 : 1));
                day.add(
                        TrailLine.of(
                                event,
                                TrailAuthor.of(roles[i % roles.length], Optional.of(name)),
                                clock.instant()));
                assertFalse(
                        i == 0 && day.all().getFirst().abridged(),
                        "the first line always has room");
            }
        }

        assertEquals(
                60L * Kind.values().length, day.all().stream().mapToLong(TrailLine::count).sum());
        assertEquals(Optional.empty(), day.all().getFirst().by().name());
        assertTrue(
                day.all().stream().mapToInt(TrailLine::octets).sum()
                        < Registry.VALUE_OCTETS * 3 / 4);
    }

    @Test
    void oldLinesLeaveTheStoreOfAnIdleAccount() {
        add(Kind.MAIL_EXPORTED, "", administrator("root"));
        clock.advance(Duration.ofDays(TrailLimits.DAYS));
        assertEquals(1, swept().size());
        assertEquals(1, shown().size());

        clock.advance(Duration.ofDays(1));
        assertEquals(List.of(), shown());
        assertEquals(List.of(), swept());
    }

    @Test
    void linesOfTheLastReleaseOpenAndAgeInTheirOwnForm() {
        storeEarlier(OF_0_4);
        add(Kind.SHARE_ADDED, "INBOX", USER);
        assertEquals(
                List.of(
                        "SHARE_ADDED USER",
                        "APP_PASSWORD_ADDED USER",
                        "PASSWORD_CHANGED ADMINISTRATOR"),
                shown().stream().map(it -> it.kind() + " " + it.authorsRole()).toList());

        clock.advance(Duration.ofDays(70));
        assertEquals(
                List.of(true, true),
                swept().stream().map(it -> it.section().matches("access-...|journal-.*")).toList());
        String left =
                new String(
                        registry.find("access-000", ID.toString()).orElseThrow().value().toArray(),
                        StandardCharsets.UTF_8);
        assertTrue(left.endsWith(OF_0_4.substring(1, OF_0_4.indexOf(",{")) + "]}"), left);

        clock.advance(Duration.ofDays(21));
        assertEquals(List.of(), swept());
    }

    @Test
    void aDamagedRowHidesNoOtherAndGoes() {
        storeEarlier("{\"chan");
        add(Kind.PASSWORD_CHANGED, "", USER);

        assertEquals(1, shown().size());
        assertEquals(1, swept().size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 48, 100})
    void pagesHaveEachLineOnce(int limit) {
        storeEarlier(OF_0_4);
        for (int i = 0; i < 120; i++) {
            add(Kind.APP_PASSWORD_ADDED, "n" + i, USER);
            clock.advance(Duration.ofHours(8));
        }
        List<Step> all = new ArrayList<>();
        Optional<String> next = Optional.empty();
        do {
            AccessTrail.Steps page = rows.page(ADA, next, limit);
            all.addAll(page.changes());
            next = page.next();
        } while (next.isPresent());

        assertEquals(122, all.size());
        assertEquals(shown(), all);
        assertEquals(
                MailError.INVALID,
                assertThrows(MailException.class, () -> rows.page(ADA, Optional.of("x"), limit))
                        .error());
    }
}
