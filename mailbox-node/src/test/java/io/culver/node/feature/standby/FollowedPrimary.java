package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** A primary and its standby, each with its own clock. */
abstract class FollowedPrimary {
    static final AccountId ADA = id(0);
    static final AccountId BOB = id(1);

    final ManualClock clock = new ManualClock();
    final ManualClock primaryClock = new ManualClock();
    final SimulatedSite primary = new SimulatedSite(primaryClock, 1);
    final SimulatedSite standby = new SimulatedSite(clock, 2);

    static AccountId id(int number) {
        return new AccountId(new UUID(1, number));
    }

    @CanIgnoreReturnValue
    List<AccountId> pair(int count) {
        advance(Duration.ofDays(300));
        for (int i = 0; i < count; i++) {
            primary.add(id(i), "user" + i);
            primary.deliver(id(i), "first");
        }
        standby.follow(primary, primary.asPrimary.add("other"));
        standby.catchUp();
        advance(Duration.ofSeconds(1));
        return IntStream.range(0, count).mapToObj(FollowedPrimary::id).toList();
    }

    @AfterEach
    void close() {
        primary.close();
        standby.close();
    }

    void advance(Duration time) {
        clock.advance(time);
        primaryClock.advance(time);
    }

    Instant complete() {
        return standby.here.rows().completeness().time().orElseThrow();
    }

    List<LeftOut> leftOut() {
        return standby.here.rows().allLeftOut().toList();
    }

    void assertSame(AccountId account) {
        assertEquals(
                primary.picture(account, primary.state(account)),
                standby.picture(account, standby.state(account)));
    }

    static String text(int octets) {
        return "Subject: large\r\n\r\n" + "a line\r\n".repeat(octets / 8);
    }
}
