package io.culver.node.feature.standby;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.store.CoreSections;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.standby.store.HoldRows;
import java.util.Map;
import java.util.Optional;

/**
 * Sites that omit one check for legal holds. {@link HoldSimulation} must find each by this
 * invariant.
 */
enum HoldMutant {
    NONE(0),

    /** {@code site erase} does not see the hold. */
    ERASE(1),

    /** It refuses administrators, too. */
    ERASE_TELLS(2),

    /** Neither {@code site reinit --discard} nor its pass sees the hold. */
    DISCARD(1),

    /** A former primary gives up a rescued fork without a pack. */
    RESCUED_FORK(1),

    RESCUE_WITHOUT_HOLDS(1),
    ADD_WITHOUT_WAITING(1),

    /** The primary sends no record of an account that is deleted for good. */
    ERASED_NOT_SHIPPED(1),

    /** The standby counts no days of its own. */
    NO_LINGERING(1),
    ENDLESS_LINGERING(3),
    TWO_EYES(6);

    final int invariant;

    HoldMutant(int invariant) {
        this.invariant = invariant;
    }

    /** Hides all holds from the guard. */
    static Hook blind() {
        return (name, _, call) ->
                name.equals("Registry.find") && isGuardAsking()
                        ? Optional.of(Optional.empty())
                        : call.get();
    }

    private static boolean isGuardAsking() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(
                                it -> it.getClassName().equals(DeletionGuard.class.getName())));
    }

    Hook onStore() {
        String skipped = this == NO_LINGERING ? "Registry.add" : "Registry.delete";
        if (this != NO_LINGERING && this != ENDLESS_LINGERING) {
            return Hook.NONE;
        }
        return (name, arguments, call) ->
                name.equals(skipped) && isLingering(arguments.getFirst())
                        ? Optional.of(true)
                        : call.get();
    }

    private static boolean isLingering(Object argument) {
        return argument instanceof Registry.Row row
                && CoreSections.LINGERING_HOLD.has(row.section());
    }

    Hook onLink() {
        return (name, _, call) ->
                this == ERASED_NOT_SHIPPED && name.equals("Primary.accounts")
                        ? Optional.of(Map.of())
                        : call.get().map(this::changed);
    }

    private Object changed(Object answer) {
        if (this == ERASED_NOT_SHIPPED && answer instanceof Primary.Account it) {
            return new Primary.Account(
                    it.standing(),
                    it.head(),
                    it.relation(),
                    it.entries(),
                    it.record().filter(record -> !record.isErased()),
                    it.unsent(),
                    it.isRescued(),
                    it.isUnderHold());
        }
        if (this == RESCUE_WITHOUT_HOLDS && answer instanceof Survey it) {
            return new Survey(
                    it.found().stream().map(HoldMutant::withoutHold).toList(), it.heard());
        }
        return answer;
    }

    private static Survey.Found withoutHold(Survey.Found it) {
        return HoldRows.isHold(it.key())
                ? new Survey.Found(
                        it.key(), it.account(), it.groups(), Optional.empty(), it.damage())
                : it;
    }
}
