package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Skip;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.Origin;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Writes the first entry of a {@link Skip}, and returns the request for the second. ADR 0121 */
record SkipInstaller(
        AccountId account,
        OwnerEnvironment environment,
        Timeline timeline,
        Checkpointer checkpointer) {
    /** With the gap, the operation id of the first entry: so all nodes know that it is written. */
    private static final long OP_OF_LIFE = 0x736b_6970_0000_0000L;

    /** The request that stores the mark, and the state on which it must be decided. */
    record Marking(LoadedAccount base, PendingRequest request) {}

    /** Absent if another node has changed the account meanwhile, maybe by this skip. */
    Optional<Marking> begin() {
        return withoutOrigin(this::beginNow);
    }

    /** The session that happens to come first has not asked for it. */
    private static <T> T withoutOrigin(Supplier<T> work) {
        return CallOrigin.during(Origin.UNKNOWN, work);
    }

    private Optional<Marking> beginNow() {
        LoadedAccount now = current();
        Optional<Skip> skip = environment.gaps().due(now.state());
        if (skip.filter(SkipInstaller::needsLife).isPresent()) {
            beginLife(now.head(), skip.get());
            now = current();
            skip = environment.gaps().due(now.state()).filter(it -> !needsLife(it));
        }
        if (skip.isEmpty()) {
            return Optional.empty();
        }
        var request =
                new PendingRequest(
                        Attempt.first(new OpId(environment.newId())),
                        environment.clock().instant(),
                        new Actor.Owner(),
                        skip.get().mark().request());
        return Optional.of(new Marking(now, request));
    }

    private LoadedAccount current() {
        Head head = timeline.head();
        head.requireOpen();
        LoadedAccount now = timeline.catchUp(head);
        if (now.seq().isAfter(head.seq()) && now.seq().isAfter(timeline.head().seq())) {
            // The gap has evicted this owner, so the next attempt finds another.
            throw new MailException(MailError.UNAVAILABLE, "The store has gone back; try again");
        }
        return now;
    }

    /** A new account has given no number. */
    private static boolean needsLife(Skip skip) {
        AccountState state = skip.state();
        return state.seq().isAfter(ModSeq.ZERO) && state.window().of(opOfLife(skip)).isEmpty();
    }

    private static OpId opOfLife(Skip skip) {
        return new OpId(new UUID(OP_OF_LIFE, skip.gap()));
    }

    private void beginLife(Head head, Skip skip) {
        Change.LifeBegun life = skip.life();
        if (life.life().renews()) {
            environment.gaps().beforeRenewal().accept(account, skip.state());
        }
        try {
            var _ =
                    new LifeInstaller(account, environment, head, checkpointer.installedAt(head))
                            .install(skip.state(), life, opOfLife(skip));
        } catch (MailException failure) {
            if (failure.error() == MailError.OUTCOME_UNKNOWN) { // not of the waiting requests
                throw new MailException(MailError.UNAVAILABLE, "The store did not answer");
            }
            // A checkpoint may have deleted what was to be archived.
            if (failure.error() != MailError.CORRUPTION || head.isStill(timeline.head())) {
                throw failure;
            }
        }
    }
}
