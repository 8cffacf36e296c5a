package io.culver.node.feature.backup;

import io.culver.accounts.store.Deletion;
import io.culver.model.AccountId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How the records of deleted accounts changed while a backup was taken. Names and logs are copied
 * before these records, and may not fit them.
 *
 * @param begun accounts that were deleted; if for good, the backup may lack their mail
 * @param ended records that were removed: their accounts were undeleted, or their data removed
 */
public record DeletionsMeanwhile(Set<AccountId> begun, List<Deletion> ended) {
    public DeletionsMeanwhile {
        begun = Set.copyOf(begun);
        ended = List.copyOf(ended);
    }

    /** Compares all records before the first snapshot and after the last. */
    public static DeletionsMeanwhile between(List<Deletion> before, List<Deletion> after) {
        Set<Deletion> known = Set.copyOf(before);
        Set<AccountId> left =
                after.stream().map(it -> it.entry().account()).collect(Collectors.toSet());
        return new DeletionsMeanwhile(
                after.stream()
                        .filter(it -> !known.contains(it))
                        .map(it -> it.entry().account())
                        .collect(Collectors.toSet()),
                before.stream().filter(it -> !left.contains(it.entry().account())).toList());
    }
}
