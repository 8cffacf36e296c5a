package io.culver.node.feature.standby.rescue;

import io.culver.node.feature.standby.link.RecordKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** One outcome for each of up to {@link RescueLimits#NAMED} accounts or records. For one thread. */
final class NamedOutcomes {
    private final SequencedMap<RecordKey, Rescued> named = new LinkedHashMap<>();

    /** At the bound, a failure takes the place of a success. */
    void add(RecordKey key, Rescued outcome) {
        if (outcome.isNothing()) {
            return;
        }
        if (!hasRoomFor(key) && outcome.failure().isPresent()) {
            named.reversed().keySet().stream()
                    .filter(it -> !hasFailed(it))
                    .findFirst()
                    .ifPresent(named::remove);
        }
        if (hasRoomFor(key)) {
            named.merge(key, outcome, Rescued::and);
        }
    }

    private boolean hasRoomFor(RecordKey key) {
        return named.size() < RescueLimits.NAMED || named.containsKey(key);
    }

    boolean hasFailed(RecordKey key) {
        Rescued outcome = named.get(key);
        return outcome != null && outcome.failure().isPresent();
    }

    /** Returns and forgets all. */
    List<RangeRescue.Outcome> take() {
        List<RangeRescue.Outcome> all =
                named.entrySet().stream()
                        .map(it -> new RangeRescue.Outcome(it.getKey(), it.getValue()))
                        .toList();
        named.clear();
        return all;
    }
}
