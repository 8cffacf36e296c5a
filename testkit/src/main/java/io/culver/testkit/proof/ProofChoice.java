package io.culver.testkit.proof;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The groups whose proofs run. */
record ProofChoice(Set<ProofGroup> groups) {
    ProofChoice {
        groups = Set.copyOf(groups);
    }

    /** Reads names with commas between them. No name means all groups. */
    static ProofChoice parse(String names) {
        if (names.isEmpty()) {
            return new ProofChoice(EnumSet.allOf(ProofGroup.class));
        }
        return new ProofChoice(
                Arrays.stream(names.split(",", -1))
                        .map(name -> ProofGroup.valueOf(name.toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet()));
    }

    /** Why a proof of this group does not run; empty if it does. */
    Optional<String> obstacle(ProofGroup group) {
        return groups.contains(group)
                ? Optional.empty()
                : Optional.of("in the group " + group.name().toLowerCase(Locale.ROOT));
    }
}
