package io.culver.node.feature.standby.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.AccountId;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.frame.api.Table;
import io.culver.storage.catalogue.SectionName;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rows of the registry that a site keeps about itself and the other one. None is shipped. Each
 * call reads the store, and each update is atomic. Thread-safe.
 *
 * <ul>
 *   <li>Either site has its {@link Site} and the key of its port.
 *   <li>A primary has the latest {@link StandbyReport}.
 *   <li>A standby has the link to its primary, its {@link Completeness}, and what is {@link
 *       LeftOut}.
 *   <li>After a forced promotion, the new primary has a {@link LogEnd} for each account that was
 *       used, and the former primary one for each account that was rescued.
 * </ul>
 */
public record SiteRows(Registry registry, StoredSecrets secrets) {
    private static final SectionName SECTION = SiteSections.SITE.at();
    private static final SectionName PASSES = SiteSections.PASSES.at();

    /**
     * What a primary knows of its standby, from the latest confirmation. Its fields are stored.
     *
     * @param passes for each part, the value of its last confirmed pass
     * @param time when the confirmation arrived
     * @param complete the standby's time of completeness, by the primary's clock
     * @param leftOut how many accounts and records the standby leaves out
     * @param obeysHolds true in each confirmation; nodes of 0.7 refuse new holds without it
     * @param mark the number of the release whose formats the standby takes; absent in the rows of
     *     0.7
     */
    public record StandbyReport(
            List<String> passes,
            Instant time,
            Optional<Instant> complete,
            long leftOut,
            boolean obeysHolds,
            boolean isEncrypted,
            Optional<Integer> mark) {
        /** Of a standby that has confirmed no pass yet. */
        public static final StandbyReport NONE =
                new StandbyReport(
                        Collections.nCopies(SiteLimits.PARTS, "none"),
                        Instant.EPOCH,
                        Optional.empty(),
                        0,
                        false,
                        false,
                        Optional.empty());
    }

    /**
     * The end of an account's log when it was first used in a term, or rescued. Its fields are
     * stored.
     *
     * @param seq of the last entry; negative if the log has not come from the former primary
     */
    public record LogEnd(int term, long seq) {}

    /** Only {@link KnownSite} reads and writes it. */
    Table<Site> sites() {
        return new Table<>(registry, SECTION, Site.class);
    }

    /** The key of the site's port, which all its nodes share. The first caller creates it. */
    public SiteNetwork.PortKey portKey(SiteNetwork network) {
        return new Table<>(registry, SECTION, SiteNetwork.PortKey.class, secrets, _ -> true)
                .update("key", row -> row.or(() -> Optional.of(network.newKey())))
                .orElseThrow();
    }

    private Table<SiteNetwork.Link> links() {
        return new Table<>(registry, SECTION, SiteNetwork.Link.class, secrets, _ -> true);
    }

    /** How this site calls the one that it follows, or has followed. */
    public Optional<SiteNetwork.Link> link() {
        return links().find("link");
    }

    /** Replaces or deletes the link, even if its row is damaged. */
    public void setLink(Optional<SiteNetwork.Link> link) {
        links().deleteIfDamaged("link");
        links().putOrDelete("link", link);
    }

    /** When a later primary has last called this site. It is stored. */
    public record Called(Instant time) {}

    private Table<Called> calls() {
        return new Table<>(registry, SECTION, Called.class);
    }

    public Optional<Instant> lastCall() {
        return calls().findIfSound("called").map(Called::time);
    }

    public void setLastCall(Instant time) {
        calls().deleteIfDamaged("called");
        calls().put("called", new Called(time));
    }

    private Table<StandbyReport> reports() {
        return new Table<>(registry, PASSES, StandbyReport.class);
    }

    private Table<Completeness> progress() {
        return new Table<>(registry, PASSES, Completeness.class);
    }

    public StandbyReport standbyReport() {
        return reports().find("heard").orElse(StandbyReport.NONE);
    }

    /** Returns the stored report. The function is called again if another update came first. */
    @CanIgnoreReturnValue
    public StandbyReport updateStandbyReport(UnaryOperator<StandbyReport> change) {
        return reports()
                .update("heard", row -> Optional.of(change.apply(row.orElse(StandbyReport.NONE))))
                .orElseThrow();
    }

    public Completeness completeness() {
        return progress().find("completeness").orElse(Completeness.NONE);
    }

    /**
     * Changes the completeness, and returns what is stored. The function is called again if another
     * update came first.
     */
    @CanIgnoreReturnValue
    public Completeness advance(UnaryOperator<Completeness> change) {
        return progress()
                .update(
                        "completeness",
                        row -> Optional.of(change.apply(row.orElse(Completeness.NONE))))
                .orElseThrow();
    }

    /**
     * How far an unfinished {@code site reinit --all} is. Its fields are stored.
     *
     * @param epoch that of the {@link Completeness}: once a store has gone back again, it begins
     *     anew
     * @param after a slice and an account id
     */
    public record Reinit(int epoch, String after) {}

    public Optional<Reinit> reinit() {
        return new Table<>(registry, PASSES, Reinit.class).find("reinit");
    }

    public void setReinit(Optional<Reinit> next) {
        new Table<>(registry, PASSES, Reinit.class).putOrDelete("reinit", next);
    }

    private Table<LeftOut> leftOutRows(int part) {
        return new Table<>(registry, SiteSections.LEFT_OUT.at(part), LeftOut.class);
    }

    public List<LeftOut> leftOutOf(int part) {
        return leftOutRows(part).stream().map(Map.Entry::getValue).toList();
    }

    public Stream<LeftOut> allLeftOut() {
        return IntStream.range(0, SiteLimits.PARTS).mapToObj(this::leftOutOf).flatMap(List::stream);
    }

    public Optional<LeftOut> leftOut(RecordKey key) {
        return leftOutRows(key.part()).find(key.id().toString());
    }

    /**
     * Adds, replaces or deletes the row of an account or a record, and returns the stored row. The
     * function is called again if another update came first.
     */
    @CanIgnoreReturnValue
    public Optional<LeftOut> updateLeftOut(RecordKey key, UnaryOperator<Optional<LeftOut>> change) {
        return leftOutRows(key.part()).update(key.id().toString(), change);
    }

    /** Only {@link SkippedNumbers} writes it. */
    Table<LogEnd> firstUses(AccountId account) {
        return new Table<>(registry, SiteSections.USED.of(account), LogEnd.class);
    }

    /**
     * Where the log ended when the account was first used in this term; absent if that is not
     * recorded.
     */
    public Optional<LogEnd> firstUse(AccountId account, int term) {
        return firstUses(account).find(account.toString()).filter(end -> end.term == term);
    }

    private Table<LogEnd> rescues(AccountId account) {
        return new Table<>(registry, SiteSections.RESCUED.of(account), LogEnd.class);
    }

    /** Whether the other site has rescued the log that ends here. */
    public boolean isRescued(AccountId account, LogEnd end) {
        return rescues(account).find(account.toString()).equals(Optional.of(end));
    }

    /** Records the end up to which a log was rescued, or forgets it. */
    public void setRescued(AccountId account, Optional<LogEnd> end) {
        rescues(account).putOrDelete(account.toString(), end);
    }
}
