package io.culver.simulation;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailException;
import io.culver.model.MessageRow;
import io.culver.simulation.disk.SharedStore;
import io.culver.simulation.mail.ModelAccount;
import io.culver.simulation.mail.Verifier;
import io.culver.simulation.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Checks retained history after a run: the account can be read as it was at times within the
 * retention period, and deleted data are gone after this period.
 */
final class HistoryChecker {
    private static final int SAMPLES = 4;

    /** Reading takes time, during which the retention period moves on. */
    private static final Duration READING_TIME = Duration.ofSeconds(10);

    private static final Duration AFTER_RETENTION = Duration.ofDays(16);
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final int ROUNDS = 5;

    private final Simulation simulation;
    private final Scheduler scheduler;
    private final Verifier verifier;
    private final SharedStore disk;
    private final NodeSettings settings;

    HistoryChecker(Simulation simulation, SharedStore disk, NodeSettings settings) {
        this.simulation = simulation;
        this.scheduler = simulation.scheduler();
        this.verifier = simulation.verifier();
        this.disk = disk;
        this.settings = settings;
    }

    private AccountOwners node(int place) {
        return simulation.nodes().get(place).orElseThrow().owners();
    }

    /** Reads earlier states from new nodes, without faults. */
    void checkRetainedHistory() {
        List<Instant> times =
                disk.archive().stream()
                        .map(it -> EntryCodec.decode(it.entry()).entry().time())
                        .toList();
        Instant oldest = scheduler.clock().instant().minus(settings.retention()).plus(READING_TIME);
        for (int i = 0; i < SAMPLES; i++) {
            Instant time = times.get(scheduler.random().nextInt(times.size()));
            if (time.isAfter(oldest)) {
                int place = scheduler.random().nextInt(Simulation.NODES);
                AccountState then = node(place).owner(AcceptAnyPassword.ACCOUNT).at(time);
                long seq = times.stream().takeWhile(it -> !it.isAfter(time)).count();
                verifier.historicalState(seq, listing(then));
            }
        }
    }

    private static Map<String, Map<Long, String>> listing(AccountState state) {
        Map<String, Map<Long, String>> all = new TreeMap<>();
        for (MailboxState mailbox : state.mailboxes()) {
            Map<Long, String> rows = new TreeMap<>();
            for (Segment segment : mailbox.messages().segments()) {
                for (int i = 0; i < segment.count(); i++) {
                    MessageRow row = segment.row(i);
                    var flags = row.flags().stream().map(Flag::name).collect(Collectors.toSet());
                    rows.put(row.uid().value(), ModelAccount.row(flags, row.modSeq().value()));
                }
            }
            all.put(mailbox.name().value(), rows);
        }
        return all;
    }

    /**
     * All nodes delete expired data at the same time while faults occur; then one node finishes the
     * deletion without faults.
     */
    void checkDeletion(FaultInjector faultInjector, Consumer<FaultRates> setFaultRates) {
        scheduler.sleep(AFTER_RETENTION);
        setFaultRates.accept(FaultRates.random(scheduler.random()));
        for (int place = 0; place < Simulation.NODES; place++) {
            AccountOwners owners = node(place);
            simulation.nodes().get(place).orElseThrow().process().spawn(() -> sweep(owners));
        }
        scheduler.sleep(scheduler.randomTime(TICK));
        setFaultRates.accept(FaultRates.CALM);
        faultInjector.replaceAllNodes();
        int rounds = 0;
        while (node(0).retention().sweep(AcceptAnyPassword.ACCOUNT) && rounds < ROUNDS) {
            rounds++;
        }
        if (rounds == ROUNDS) {
            verifier.violated("sweeping does not finish");
        }
        node(1).verify(AcceptAnyPassword.ACCOUNT)
                .differences()
                .forEach(it -> verifier.violated("verification reports: " + it));
        AccountState now = node(1).owner(AcceptAnyPassword.ACCOUNT).current();
        var wanted = NewContents.of(now);
        for (long id = 1; id < now.nextEmail().value(); id++) {
            EmailId email = new EmailId(id);
            MessageStore messages = disk.store().messages();
            var metas = messages.get(AcceptAnyPassword.ACCOUNT, List.of(email)).found();
            var sortKeys = messages.sortKeys(AcceptAnyPassword.ACCOUNT, List.of(email));
            boolean isExpected = wanted.contains(id);
            if (metas.containsKey(email) != isExpected
                    || sortKeys.containsKey(email) != isExpected
                    || hasOctets(email) != isExpected) {
                verifier.violated(
                        "content %s is %s".formatted(id, isExpected ? "missing" : "still stored"));
            }
        }
    }

    private boolean hasOctets(EmailId email) {
        try {
            var blob = ContentBlob.of(AcceptAnyPassword.ACCOUNT, email);
            return disk.store().blobs().getUnencrypted(blob, 0).size() > 0;
        } catch (MailException none) {
            return false;
        }
    }

    private void sweep(AccountOwners owners) {
        try {
            owners.retention().sweep(AcceptAnyPassword.ACCOUNT);
        } catch (MailException failure) {
            scheduler.log(() -> "sweep failed: %s".formatted(failure.getMessage()));
        }
    }
}
