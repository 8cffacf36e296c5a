package io.culver.node.feature.standby.follower;

import io.culver.model.ModSeq;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.node.feature.standby.store.LeftOut;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The accounts and records of one pass: divides them into batches, and collects their outcomes. For
 * one thread.
 */
final class PassWork {
    private final Completeness before;
    private final List<Primary.Pending> listed;
    private final Set<RecordKey> leftOut = new HashSet<>();

    /** For each key, whether more than its log has changed. */
    private final Map<RecordKey, Boolean> work = new LinkedHashMap<>();

    private final Map<RecordKey, ModSeq> reached = new HashMap<>();
    private final Set<Integer> behind = new HashSet<>();

    PassWork(
            Completeness before,
            List<Primary.Pending> listed,
            List<LeftOut> rows,
            RandomGenerator random) {
        this.before = before;
        this.listed = listed;
        rows.forEach(it -> leftOut.add(it.key()));
        List<LeftOut> shuffled = new ArrayList<>(rows);
        Collections.shuffle(shuffled, random);
        Stream.concat(
                        shuffled.stream().filter(it -> !it.isUnderWay()).limit(SiteLimits.RETRIED),
                        shuffled.stream().filter(LeftOut::isUnderWay).limit(SiteLimits.UNDER_WAY))
                .forEach(it -> work.put(it.key(), true));
        listed.forEach(it -> work.merge(it.key(), !it.isOfLog(), Boolean::logicalOr));
    }

    Set<RecordKey> keys() {
        return work.keySet();
    }

    /** Each has the keys of one node. The nodes alternate, so that all work at once. */
    List<Assignment> batches(Fetchers fetchers, Instant begun) {
        Map<Optional<String>, List<RecordKey>> filling = new HashMap<>();
        List<List<RecordKey>> all = new ArrayList<>();
        for (RecordKey key : keys()) {
            Optional<String> node = fetchers.nodeOf(key);
            List<RecordKey> some = filling.get(node);
            if (some == null || some.size() == SiteLimits.BATCH) {
                some = new ArrayList<>();
                filling.put(node, some);
                all.add(some);
            }
            some.add(key);
        }
        int[] taken = leftOutByPart();
        int[] total = byPart(keys());
        return all.stream()
                .map(some -> batch(some, room(byPart(some), total, taken), begun))
                .toList();
    }

    private Assignment batch(List<RecordKey> keys, List<Integer> room, Instant begun) {
        return new Assignment(
                keys.stream().map(this::item).toList(), room, begun, before.time().isPresent());
    }

    private Assignment.Item item(RecordKey key) {
        return new Assignment.Item(
                key,
                work.getOrDefault(key, true),
                leftOut.contains(key),
                before.parts().get(key.part()).time());
    }

    /** A batch gets the share of a part's free rows that it has of the part's keys. */
    private static List<Integer> room(int[] own, int[] total, int[] taken) {
        List<Integer> room = new ArrayList<>();
        for (int part = 0; part < SiteLimits.PARTS; part++) {
            int free = Math.max(0, SiteLimits.LEFT_OUT - taken[part]);
            room.add(Math.ceilDiv(free * own[part], Math.max(1, total[part])));
        }
        return room;
    }

    private static int[] byPart(Collection<RecordKey> keys) {
        int[] counts = new int[SiteLimits.PARTS];
        keys.forEach(key -> counts[key.part()]++);
        return counts;
    }

    void add(Assignment.Result result) {
        for (Assignment.Outcome it : result.outcomes()) {
            it.reached().ifPresent(head -> reached.put(it.key(), new ModSeq(head)));
            switch (it.ending()) {
                case COMPLETE -> leftOut.remove(it.key());
                case LEFT_OUT -> leftOut.add(it.key());
                case BEHIND -> behind.add(it.key().part());
            }
        }
    }

    int[] leftOutByPart() {
        return byPart(leftOut);
    }

    boolean isBehind(int part) {
        return behind.contains(part);
    }

    /** Whether a part is behind because it can leave out no more. */
    boolean overflows() {
        int[] counts = leftOutByPart();
        return behind.stream().anyMatch(part -> counts[part] >= SiteLimits.LEFT_OUT);
    }

    /** What can be confirmed. What is left out is retried without a position. */
    List<Primary.Pending> stored() {
        return listed.stream()
                .flatMap(it -> Stream.ofNullable(reached.get(it.key())).map(it::reaching))
                .toList();
    }
}
