package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.limits.CheckpointLimits;
import java.util.List;
import java.util.Optional;

/**
 * The result of verifying an account.
 *
 * @param state as computed from the entries; absent if that was not possible
 * @param entries number of entries read, without archived ones whose sweep is over
 * @param differences one line each, at most {@link CheckpointLimits#REPORTED_DIFFERENCES}
 * @param hasNewer whether some of the data were written by a newer version, which may explain
 *     differences
 */
public record Verification(
        Optional<AccountState> state, long entries, List<String> differences, boolean hasNewer) {}
