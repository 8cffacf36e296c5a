package io.culver.node.feature.standby.rescue;

import io.culver.node.feature.standby.link.RecordKey;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects what one stage does and finds for one account or record. It outlasts a failure. For one
 * thread.
 */
final class Findings {
    final RecordKey key;
    final Set<LostKind> kinds = EnumSet.noneOf(LostKind.class);
    final List<String> lost = new ArrayList<>();
    final List<String> remarks = new ArrayList<>();
    final List<LostChange> changes = new ArrayList<>();
    String name;
    long messages;
    long renumbered;
    boolean isCopied;
    Optional<String> failure = Optional.empty();

    Findings(RecordKey key, String name) {
        this.key = key;
        this.name = name;
    }

    void leaveToOperator(LostChange change) {
        changes.add(change);
        change.kind().ifPresent(kinds::add);
    }

    Rescued outcome() {
        List<String> words =
                Stream.concat(kinds.stream().map(it -> it.words), lost.stream()).toList();
        return new Rescued(name, messages, renumbered, words, failure, isCopied, remarks);
    }
}
