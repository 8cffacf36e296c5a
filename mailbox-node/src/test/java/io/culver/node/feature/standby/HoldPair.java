package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.HoldRows;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.testkit.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A primary and its standby, with the commands of legal holds. */
final class HoldPair implements AutoCloseable {
    final ManualClock clock = new ManualClock();
    private final Path folder;
    private final HoldMutant mutant;
    private final List<HoldDesk> opened = new ArrayList<>();
    HoldDesk primary;
    HoldDesk standby;

    /** The standby has not joined yet. */
    HoldPair(Path folder, HoldMutant mutant) {
        this.folder = folder;
        this.mutant = mutant;
        clock.advance(Duration.ofDays(300));
        primary = open();
        standby = open();
    }

    private HoldDesk open() {
        var site = new SimulatedSite(clock, opened.size());
        site.onStore = mutant.onStore();
        site.onLink = mutant.onLink();
        site.meanwhile = this::waitFor;
        opened.add(new HoldDesk(site, folder, mutant));
        return opened.getLast();
    }

    private synchronized void waitFor(Duration time) {
        clock.advance(time);
        boolean isInvitedAnew =
                primary.site
                        .here
                        .site()
                        .known()
                        .standby()
                        .filter(it -> it.token().isEmpty())
                        .isPresent();
        if (standby.site.here.site().known().role() == SiteRole.STANDBY && !isInvitedAnew) {
            standby.site.pass();
        }
    }

    void join() {
        standby.site.follow(primary.site, primary.site.asPrimary.add("other"));
    }

    void replaceStandby() {
        standby = open();
        join();
    }

    void settle() {
        clock.advance(Duration.ofSeconds(1));
        standby.site.catchUp();
    }

    /** Afterwards, {@link #standby} is the former primary, and does not follow. */
    void force() {
        standby.site.asStandby.setPaused(true);
        standby.site.asStandby.force(false);
        standby.site.here.suspension().end();
        swap();
    }

    void switchOver() {
        settle();
        primary.site.asPrimary.demote(() -> {});
        standby.site.asStandby.promote();
        swap();
        join();
    }

    private void swap() {
        HoldDesk former = primary;
        primary = standby;
        standby = former;
    }

    void giveUp() {
        primary.run(new GiveUpRescue(Optional.empty(), true), HoldDesk.ADMINISTRATOR);
        var _ = primary.site.here.formers().all();
    }

    /** Lets a time pass that counts for no release, and sweeps both sites. */
    void jump(int days) {
        waitFor(Duration.ofDays(days));
        sweep();
    }

    /** Lets days pass on which the rounds count, and sweeps both sites. */
    void count(int days) {
        for (int day = 0; day <= days; day++) {
            clock.advance(Duration.ofDays(day == 0 ? 0 : 1));
            primary.count();
            waitFor(Duration.ZERO);
            standby.count();
        }
        sweep();
    }

    private void sweep() {
        primary.site.sweep();
        waitFor(Duration.ZERO);
        standby.site.sweep();
    }

    /** Deletes the primary's row without a release, and returns it. */
    @CanIgnoreReturnValue
    Registry.Row dropHold(AccountId account) {
        Registry registry = primary.site.here.guardedAccounts().registry();
        RecordKey key = HoldRows.keyOf(account);
        Registry.Row row = registry.find(key.section(), key.name()).orElseThrow();
        assertTrue(registry.delete(row));
        return row;
    }

    List<LeftOut> leftOut() {
        return standby.site.here.rows().allLeftOut().toList();
    }

    @Override
    public void close() {
        opened.forEach(HoldDesk::close);
    }
}
