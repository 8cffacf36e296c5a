package io.culver.node.site.store;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.AccountId;
import io.culver.node.api.Table;
import io.culver.node.site.link.RecordKey;
import io.culver.node.site.link.SiteLimits;
import io.culver.node.site.link.SiteNetwork;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of the registry that a site keeps about itself and the other one. None is shipped. */
public record SiteRows(Registry registry, StoredSecrets secrets) {
    private static final String SECTION = "site";
    private static final String PASSES = "site-passes";

    /**
     * What a primary knows of its standby.
     *
     * @param passes for each part, the value of its last confirmed pass
     * @param complete by the primary's clock
     */
    public record Heard(
            List<String> passes, Instant time, Optional<Instant> complete, long leftOut) {
        public static final Heard NEVER =
                new Heard(
                        Collections.nCopies(SiteLimits.PARTS, "none"),
                        Instant.EPOCH,
                        Optional.empty(),
                        0);
    }

    /**
     * The end of an account's log when it was first used in a term, or rescued. Negative if it had
     * none.
     */
    public record Mark(int term, long seq) {}

    Table<Site> sites() {
        return new Table<>(registry, SECTION, Site.class);
    }

    /** The first caller's key is that of all nodes. */
    public SiteNetwork.PortKey portKey(SiteNetwork network) {
        return new Table<>(registry, SECTION, SiteNetwork.PortKey.class, secrets, _ -> true)
                .update("key", row -> row.or(() -> Optional.of(network.newKey())))
                .orElseThrow();
    }

    private Table<SiteNetwork.Link> links() {
        return new Table<>(registry, SECTION, SiteNetwork.Link.class, secrets, _ -> true);
    }

    public Optional<SiteNetwork.Link> link() {
        return links().find("link");
    }

    public void setLink(Optional<SiteNetwork.Link> link) {
        var _ = links().deleteIfDamaged("link");
        var _ = links().update("link", _ -> link);
    }

    private Table<Heard> ofPrimary() {
        return new Table<>(registry, PASSES, Heard.class);
    }

    private Table<Completeness> ofStandby() {
        return new Table<>(registry, PASSES, Completeness.class);
    }

    public Heard heard() {
        return ofPrimary().find("heard").orElse(Heard.NEVER);
    }

    public Heard hear(UnaryOperator<Heard> change) {
        return ofPrimary()
                .update("heard", row -> Optional.of(change.apply(row.orElse(Heard.NEVER))))
                .orElseThrow();
    }

    public Completeness completeness() {
        return ofStandby().find("completeness").orElse(Completeness.NONE);
    }

    public Completeness advance(UnaryOperator<Completeness> change) {
        return ofStandby()
                .update(
                        "completeness",
                        row -> Optional.of(change.apply(row.orElse(Completeness.NONE))))
                .orElseThrow();
    }

    private Table<LeftOut> exceptions(int part) {
        return new Table<>(registry, "site-left-out/" + part, LeftOut.class);
    }

    public List<LeftOut> leftOutOf(int part) {
        return exceptions(part).stream().map(Map.Entry::getValue).toList();
    }

    public Stream<LeftOut> allLeftOut() {
        return IntStream.range(0, SiteLimits.PARTS).mapToObj(this::leftOutOf).flatMap(List::stream);
    }

    public Optional<LeftOut> leftOut(RecordKey key) {
        return exceptions(key.part()).find(key.id().toString());
    }

    public Optional<LeftOut> leaveOut(RecordKey key, UnaryOperator<Optional<LeftOut>> change) {
        return exceptions(key.part()).update(key.id().toString(), change);
    }

    Table<Mark> firstUses(AccountId account) {
        return new Table<>(registry, Table.sectionOf("site-used-", account), Mark.class);
    }

    public Optional<Mark> firstUse(AccountId account, int term) {
        return firstUses(account).find(account.toString()).filter(it -> it.term == term);
    }

    private Table<Mark> rescues(AccountId account) {
        return new Table<>(registry, Table.sectionOf("site-rescued-", account), Mark.class);
    }

    /** Whether the other site has rescued the log that ends here. */
    public boolean isRescued(AccountId account, Mark end) {
        return rescues(account).find(account.toString()).equals(Optional.of(end));
    }

    public void setRescued(AccountId account, Optional<Mark> end) {
        var _ = rescues(account).update(account.toString(), _ -> end);
    }
}
