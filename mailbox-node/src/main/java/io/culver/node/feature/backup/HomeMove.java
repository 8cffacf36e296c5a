package io.culver.node.feature.backup;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.feed.LostEvents;
import io.culver.runtime.Waits;
import io.culver.storage.Succession;
import java.time.Clock;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a store that was last served in another datacenter, and so may lack its latest changes.
 * {@link Renewals} then fetches each account's log from there, or begins a new life. Any number of
 * nodes may do this at once. ADR 0120
 */
record HomeMove(Store store, Registry registry, Clock clock, RandomGenerator random) {
    private static final Logger log = LoggerFactory.getLogger(HomeMove.class);

    /** Does nothing if the store has not moved. */
    void prepare() {
        Succession succession = store.marks().succession();
        if (succession.formerHome().isEmpty()) {
            return;
        }
        log.atInfo().log("Store has moved here; waiting for the former datacenter's nodes to stop");
        Waits.until(() -> Thread.sleep(Succession.NOTICE), MailException::interrupted);
        succession.formerHome().ifPresent(this::begin); // unless another node was first
    }

    private void begin(String former) {
        LoadedRows rows = store.accountLog().loadedRows().orElseThrow();
        boolean answers = rows.fetchLog(new AccountId(new UUID(0, 0)), former);
        // Only logs are fetched, so a legal hold may be missing in any case.
        StoreCopy.of(store, clock).pauseSweeping();
        if (!answers) {
            new LostEvents(registry, clock).record();
            log.atWarn()
                    .addKeyValue("former", former)
                    .log(
                            "Former datacenter does not answer, and its last changes may be lost; each account gets a new UIDVALIDITY at its first use");
        }
        new RestoreMarks(registry).beginMove(former, clock.instant(), random);
        store.marks().succession().serveHere();
    }
}
