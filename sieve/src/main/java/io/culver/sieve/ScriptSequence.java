package io.culver.sieve;

import io.culver.sieve.delivery.Account;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome;
import io.culver.sieve.language.Sequence;
import io.culver.sieve.syntax.SieveException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The scripts that filter a message: those for all users, with the user's own among them. Each runs
 * only if the one before it keeps the message, as with Pigeonhole's {@code sieve_before} and {@code
 * sieve_after}. Immutable.
 */
public record ScriptSequence(List<Member> members) {
    public ScriptSequence {
        members = List.copyOf(members);
    }

    /**
     * One of the scripts.
     *
     * @param globalName the name of a script for all users; empty for the user's own
     * @param script fails if the script has an error
     */
    public record Member(Optional<String> globalName, Supplier<SieveScript> script) {
        /** The user's script, which is parsed only if the message reaches it. */
        public static Member own(String text) {
            return new Member(Optional.empty(), () -> SieveScript.parse(text));
        }

        /** A script for all users, which is parsed once. If it has an error, each run fails. */
        public static Member global(String name, String text) {
            try {
                SieveScript parsed = SieveScript.parse(text);
                return new Member(Optional.of(name), () -> parsed);
            } catch (SieveException error) {
                return new Member(
                        Optional.of(name),
                        () -> {
                            throw error;
                        });
            }
        }
    }

    /**
     * Decides what happens to a message. A script that fails ends the sequence, and has no effect.
     *
     * @param clock the time, and the user's time zone
     */
    public Outcome run(Delivery delivery, Account account, Clock clock) {
        var sequence = new Sequence(delivery, account, clock);
        for (Member member : members) {
            try {
                member.script().get().runIn(sequence, member.globalName().isPresent());
            } catch (RuntimeException error) {
                return sequence.outcome(
                        Optional.of(new Outcome.Failure(member.globalName(), error)));
            }
            if (!sequence.isKept()) {
                break;
            }
        }
        return sequence.outcome(Optional.empty());
    }
}
