package io.culver.node.admin.attention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.LoginAlarm;
import io.culver.node.admin.attention.AttentionTopic.Alarm;
import io.culver.node.admin.attention.AttentionTopic.Alarms;
import io.culver.node.frame.api.Table;
import io.culver.testkit.ManualClock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AlarmListTest {
    private final Instant start = new ManualClock().instant();
    private final Table<Alarms> rows =
            new Table<>(
                    MemoryAccountStore.open().registry(),
                    AttentionSections.ALARMS.at(""),
                    Alarms.class);
    private final AlarmList list = new AlarmList(rows, start.minusSeconds(1));

    private static AccountId account(int number) {
        return new AccountId(new UUID(0, number % 7));
    }

    private List<Alarm> alarms(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(it ->
                        new Alarm(
                                start.plusSeconds(it),
                                new LoginName("user"),
                                account(it).toString(),
                                LoginAlarm.Kind.NEW_COUNTRY,
                                Optional.empty(),
                                Optional.empty()))
                .toList();
    }

    @Test
    void keepsEachAlarmOnceAndTheNewestInTheRowOfTheLastRelease() {
        list.add(alarms(0, 170));
        list.add(alarms(0, 170));
        list.add(alarms(170, 333));
        assertEquals(alarms(0, 333).reversed(), list.all().toList());
        assertEquals(
                alarms(283, 333).reversed(),
                rows.find("latest").orElseThrow().alarms().subList(0, 50));
    }

    @Test
    void removesAnAccountFromAllRows() {
        list.add(alarms(0, 210));
        list.remove(account(3));
        assertEquals(180, list.all().count());
        assertFalse(rows.all().toString().contains(account(3).toString()));
    }

    @Test
    void deletesRowsThatHaveExpired() {
        list.add(alarms(0, 200));
        var later = new AlarmList(rows, start.plusSeconds(120));
        later.add(alarms(200, 201));
        assertEquals(alarms(121, 201).reversed(), later.all().toList());
        assertEquals(2, rows.all().size());
    }

    @Test
    @Tag("slow")
    void deletesTheOldestRowsBeyondItsBound() {
        int kept = (AlarmList.OLDER_ROWS + 1) * AlarmList.ROW;
        for (int i = 0; i < 11_000; i += 1_000) {
            list.add(alarms(i, i + 1_000));
        }
        assertEquals(alarms(11_000 - kept, 11_000).reversed(), list.all().toList());
    }
}
