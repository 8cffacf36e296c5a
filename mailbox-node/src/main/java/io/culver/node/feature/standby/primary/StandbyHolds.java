package io.culver.node.feature.standby.primary;

import io.culver.mailbox.owner.Pause;
import io.culver.model.AccountId;
import io.culver.node.feature.hold.store.HoldSites;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.HoldRows;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Checks at a primary that its standby will obey a new legal hold. */
public record StandbyHolds(SiteStore here, Clock clock, Pause pause) implements HoldSites {
    private static final Duration POLL = Duration.ofMillis(100);

    @Override
    public int term() {
        return here.site().current().term();
    }

    @Override
    public Optional<String> awaitShipped(List<AccountId> accounts) {
        if (here.site().current().standby().isEmpty()) {
            return Optional.empty();
        }
        // The standby has skipped an account that was deleted for good before it saw it.
        Parallel.forEach(SiteLimits.AT_ONCE, accounts, it -> here.changes().add(RecordKey.of(it)));
        Instant placed = clock.instant();
        for (Duration left = SiteLimits.HOLD_WAIT;
                !isShipped(accounts, placed);
                left = left.minus(POLL)) {
            if (!left.isPositive()) {
                return Optional.of(
                        "the standby does not have the hold yet, so a forced promotion would lose it: see 'culver site status'");
            }
            Step.pause(() -> pause.forAbout(POLL));
        }
        return here.rows().standbyReport().leftOut() == 0
                ? Optional.empty()
                : Optional.of(
                        "the standby has the hold, but leaves out some accounts or records: see 'culver site status' there");
    }

    /**
     * The reported time is late by the way of the report, so the rows themselves are checked, too.
     */
    private boolean isShipped(List<AccountId> accounts, Instant placed) {
        return here.rows().standbyReport().complete().filter(placed::isBefore).isPresent()
                && accounts.stream().map(HoldRows::keyOf).noneMatch(here.changes()::has);
    }
}
