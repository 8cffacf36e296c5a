package io.culver.node.site.rescue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.Octets;
import io.culver.model.Origin;
import io.culver.node.site.link.FormerPrimary;
import io.culver.node.site.link.Primary;
import io.culver.node.site.link.RecordKey;
import io.culver.node.site.link.SiteLimits;
import io.culver.node.site.link.Together;
import io.culver.node.site.standby.StandbyNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rescues all accounts of a former primary: first those that it lists as changed, and then all
 * others, as either store may have gone back.
 */
public record SiteRescue(StandbyNode node, FormerPrimary old, boolean isPreview) {
    /**
     * Needs a former primary that is fenced and settled.
     *
     * @param out gets a few outcomes at a time, or none
     */
    public void run(Consumer<List<Rescued>> out) {
        Primary former = node.former(old.site());
        List<Primary.Pending> listed =
                former.changes(
                                IntStream.range(0, SiteLimits.PARTS)
                                        .boxed()
                                        .collect(Collectors.toSet()))
                        .pending();
        Set<RecordKey> records =
                listed.stream()
                        .filter(it -> !it.isOfLog())
                        .map(Primary.Pending::key)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        node.rows().allLeftOut().forEach(it -> records.add(it.key()));
        Set<RecordKey> first = new LinkedHashSet<>(records);
        listed.forEach(it -> first.add(it.key()));
        var room = new Semaphore(SiteLimits.SNAPSHOTS);
        Origin origin = CallOrigin.current();
        Function<RecordKey, Rescued> one =
                key ->
                        key.isAccount()
                                ? CallOrigin.during(
                                        origin,
                                        () ->
                                                new AccountRescue(
                                                                node, former, key.id(), isPreview,
                                                                room)
                                                        .run(records.contains(key)))
                                : ofRow(former, key);
        Consumer<Stream<RecordKey>> all =
                keys ->
                        keys.gather(Gatherers.windowFixed(SiteLimits.AT_ONCE))
                                .forEach(some ->
                                        out.accept(
                                                Together.map(some, one).stream()
                                                        .filter(it -> !it.isNothing())
                                                        .toList()));
        all.accept(first.stream());
        former.keys(
                DirectorySlice.ALL,
                keys ->
                        all.accept(
                                keys.stream().filter(it -> it.isAccount() && !first.contains(it))));
    }

    /** Leaves out the indexes, which follow from other rows. */
    private Rescued ofRow(Primary former, RecordKey key) {
        boolean matters =
                key.kind() != RecordKey.Kind.REGISTRY
                        || key.section()
                                .matches("administrator|domain .*|receiver|receivers-of .*");
        Optional<Octets> there = matters ? former.row(key) : Optional.empty();
        return new Rescued(
                key.toString(),
                0,
                0,
                !matters || there.equals(node.records().row(key))
                        ? List.of()
                        : List.of(there.isPresent() ? "a change" : "its removal"),
                Optional.empty());
    }
}
