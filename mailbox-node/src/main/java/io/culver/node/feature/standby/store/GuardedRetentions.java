package io.culver.node.feature.standby.store;

import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.model.AccountId;
import io.culver.model.time.Clocks;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps the past of a standby for its own history, whatever the primary has set. The period counts
 * back from the time of completeness, so nothing expires while the primary is silent.
 */
record GuardedRetentions(
        RetentionSettings all,
        WriteGuard guard,
        SiteRows rows,
        FormerPrimaries formers,
        Predicate<AccountId> isCopied,
        Duration history,
        Duration standard,
        Clock clock)
        implements RetentionSettings {
    @Override
    public Optional<RetentionSetting> find(AccountId account) {
        return all.find(account);
    }

    @Override
    public void put(AccountId account, RetentionSetting setting) {
        guard.change(account, () -> all.put(account, setting));
        guard.later().noteIfLive(account, LaterChanges.RETENTION);
    }

    @Override
    public void delete(AccountId account) {
        guard.change(account, () -> all.delete(account));
    }

    /** A rescue needs the state of the fork, and all that has arrived since. */
    @Override
    public Optional<RetentionSetting> inForce(AccountId account) {
        Optional<RetentionSetting> usual = ofRole(account);
        Optional<Instant> fork =
                formers.knownDue().stream().map(FormerPrimary::replaced).min(Instant::compareTo);
        if (fork.isEmpty()) {
            return usual;
        }
        Duration needed = periodBackTo(fork.get()).plus(SiteLimits.CLOCKS);
        RetentionSetting own =
                usual.orElse(new RetentionSetting(Optional.empty(), Instant.EPOCH, Instant.EPOCH));
        return own.period().orElse(standard).compareTo(needed) >= 0
                ? usual
                : Optional.of(new RetentionSetting(Optional.of(needed), own.changed(), own.from()));
    }

    /** A clock that is behind shows too short a time. */
    private Duration periodBackTo(Instant time) {
        Duration byClock = Duration.between(time, clock.instant()).abs();
        Duration missing = Duration.between(time, Clocks.steady(clock).ago(byClock));
        return missing.isPositive() ? byClock.plus(missing) : byClock;
    }

    private Optional<RetentionSetting> ofRole(AccountId account) {
        Site site = guard.site().known();
        Optional<RetentionSetting> own = all.find(account);
        Instant now = clock.instant();
        if (site.serves()
                && site.promotion()
                        .filter(it ->
                                !Clocks.steady(clock)
                                        .hasPassed(SiteLimits.HISTORY_AFTER_PROMOTION, it.time()))
                        .isEmpty()) {
            return own;
        }
        Optional<Instant> ofSite =
                site.serves()
                        ? site.promotion().flatMap(Site.Promotion::complete)
                        : rows.completeness().time().filter(_ -> site.role().isStandby());
        Optional<Instant> complete =
                rows.leftOut(RecordKey.of(account))
                        .map(LeftOut::complete)
                        .orElse(ofSite)
                        .filter(_ -> site.serves() || isCopied.test(account));
        Duration period =
                Collections.max(
                        List.of(history, own.flatMap(RetentionSetting::period).orElse(standard)));
        // Nothing is deleted by a setting that has just been changed.
        return Optional.of(
                complete.map(it ->
                                new RetentionSetting(
                                        Optional.of(period.plus(Duration.between(it, now).abs())),
                                        Instant.EPOCH,
                                        Instant.EPOCH))
                        .orElse(new RetentionSetting(Optional.of(period), now, Instant.EPOCH)));
    }
}
