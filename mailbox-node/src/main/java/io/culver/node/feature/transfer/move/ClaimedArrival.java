package io.culver.node.feature.transfer.move;

import io.culver.accounts.intent.Claim;
import io.culver.accounts.store.Intent;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one attempt at a time check or write an account, on all nodes together. For a single caller.
 */
public final class ClaimedArrival {
    private static final Logger log = LoggerFactory.getLogger(ClaimedArrival.class);

    private final Destination here;
    private final Arrival arrival;

    /** Absent before the beginning, and after the end. */
    private Optional<Claim> claim = Optional.empty();

    public ClaimedArrival(Destination here, Arrival arrival) {
        this.here = here;
        this.arrival = arrival;
    }

    /** As {@link Arrival#write}. The beginning waits for the account's earlier operation. */
    public void write(AccountPart part) {
        if (claim.isEmpty() && part instanceof AccountPart.Beginning it) {
            claim =
                    Optional.of(
                            here.users()
                                    .intents()
                                    .claim(
                                            Intent.Kind.ARRIVAL,
                                            it.account(),
                                            List.copyOf(it.names())));
        }
        Claim own =
                claim.orElseThrow(() ->
                        new MailException(
                                MailError.INVALID, "The beginning of the account is missing"));
        own.run(() -> arrival.write(part, own));
    }

    /**
     * Deletes what an unfinished arrival has written, or leaves that to a round. Must always be
     * called.
     */
    public void end() {
        claim.ifPresent(this::end);
        claim = Optional.empty();
    }

    private void end(Claim own) {
        try {
            own.run(() -> arrival.discard(own));
            own.end();
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("account", own.intent().account())
                    .setCause(failure)
                    .log("Parts of an account that did not arrive stay until a round deletes them");
        } finally {
            own.abandon();
        }
    }
}
