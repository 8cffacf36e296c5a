package io.culver.node.feature.standby.follower;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import io.culver.model.time.SteadyClock;
import io.culver.node.feature.hold.store.Countdown;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.Holds;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.HoldRows;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.frame.api.Table;
import io.culver.storage.catalogue.SectionName;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a standby obey each legal hold for 30 days after it has seen the release, whatever the
 * primary sends. It counts them in a row of its own, which also holds after a promotion.
 */
public record ShippedHolds(StandbyNode node) {
    private static final Logger log = LoggerFactory.getLogger(ShippedHolds.class);

    /** Shuts out the releases that would delete what a hold keeps. */
    public void markStore() {
        if (!node.store().marks().hasHolds()) {
            node.store().marks().markHolds();
        }
    }

    /** Keeps an account that the primary keeps, as the hold's row may come in a later pass. */
    void expect(AccountId account) {
        if (!node.owners().guard().keeps(account)) {
            markStore();
            restart(account);
        }
    }

    /** To be called before a shipped row of the registry is changed. */
    void beforeWriting(RecordKey key, Optional<Octets> before, Optional<Octets> next) {
        if (HoldRows.isSecret(key)) {
            markStore();
        }
        if (!HoldRows.isHold(key)) {
            return;
        }
        AccountId account = SiteRecords.id(key.name());
        Optional<List<Hold>> old = holdsIn(key, before);
        Optional<List<Hold>> now = holdsIn(key, next);
        if (old.isEmpty() || now.isEmpty() || dropsUnreleased(old.get(), now.get())) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .log(
                            "A legal hold is damaged, or has gone without a release; this site obeys it for 30 more days");
            restart(account);
        } else if (!releases(old.get()).containsAll(releases(now.get()))) {
            restart(account);
        } else if (!releases(old.get()).isEmpty()) {
            // A former primary has made the release itself, and has no row yet.
            countdowns(account).add(account.toString(), Countdown.begin(node.now()));
        }
    }

    /** Absent if the row is damaged. */
    private static Optional<List<Hold>> holdsIn(RecordKey key, Optional<Octets> row) {
        return row.isEmpty()
                ? Optional.of(List.of())
                : HoldRows.read(key, row.get(), Holds.class).map(Holds::holds);
    }

    private static boolean dropsUnreleased(List<Hold> before, List<Hold> next) {
        List<String> left = next.stream().map(Hold::matter).toList();
        return before.stream()
                .anyMatch(it -> it.released().isEmpty() && !left.contains(it.matter()));
    }

    private record Released(String matter, Instant time) {}

    private static Set<Released> releases(List<Hold> holds) {
        Set<Released> all = new HashSet<>();
        for (Hold hold : holds) {
            hold.released().ifPresent(it -> all.add(new Released(hold.matter(), it.began())));
        }
        return all;
    }

    private void restart(AccountId account) {
        Countdown fresh = Countdown.begin(node.now());
        countdowns(account).replaceIfDamaged(account.toString(), () -> fresh);
        countdowns(account).put(account.toString(), fresh);
    }

    private Table<Countdown> countdowns(AccountId account) {
        return new Table<>(
                node.rows().registry(), CoreSections.LINGERING_HOLD.of(account), Countdown.class);
    }

    /**
     * The time to count by. A standby counts only while it hears the primary, and a former primary
     * or a restored store not at all.
     */
    public Optional<Instant> time() {
        Site site = node.here().site().known();
        if (!node.store().marks().hasHolds() || node.owners().guard().isPaused()) {
            return Optional.empty();
        }
        return site.serves()
                ? Optional.of(node.now())
                : node.rows().completeness().time().filter(_ -> site.role().isStandby());
    }

    /** Advances the rows of a slice to this {@link #time}, and deletes those that are over. */
    public void count(DirectorySlice slice, Instant time) {
        for (SectionName section : Table.sectionsOf(CoreSections.LINGERING_HOLD, slice).toList()) {
            List<Registry.Row> page = page(section, "");
            while (!page.isEmpty()) {
                page.forEach(it -> count(SiteRecords.id(it.name()), time));
                page = page(section, page.getLast().name());
            }
        }
    }

    /**
     * A row stays as long as the shipped one, whose end would otherwise begin the 30 days again.
     */
    private void count(AccountId account, Instant time) {
        Table<Countdown> rows = countdowns(account);
        rows.replaceIfDamaged(account.toString(), () -> Countdown.begin(time));
        boolean isShipped = node.records().row(HoldRows.keyOf(account)).isPresent();
        SteadyClock steady = Clocks.steady(node.core().node().clock());
        UnaryOperator<Countdown> advance = it -> it.isOver() ? it : it.at(time);
        rows.update(
                account.toString(),
                row -> row.map(advance).filter(it -> isShipped || !it.isOver(steady)));
    }

    private List<Registry.Row> page(SectionName section, String after) {
        return node.rows().registry().list(section.text(), after, SiteLimits.PER_CALL);
    }
}
