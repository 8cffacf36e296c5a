package io.culver.node.site.rescue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects what one stage does and finds for one account or record. It outlasts a failure. For one
 * thread.
 */
final class Findings {
    final List<String> lost = new ArrayList<>();
    final List<String> remarks = new ArrayList<>();
    final List<LostChange> changes = new ArrayList<>();
    String name;
    long messages;
    long renumbered;
    boolean isCopied;
    Optional<String> failure = Optional.empty();

    Findings(String name) {
        this.name = name;
    }

    Rescued outcome() {
        return new Rescued(name, messages, renumbered, lost, failure, isCopied, remarks);
    }
}
