package io.culver.node.admin.recipient;

import io.culver.accounts.directory.Recipients;
import io.culver.accounts.store.AccountStore;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Round;
import io.culver.model.LoginName;
import io.culver.node.admin.recipient.MissingAccounts.Reason;
import io.culver.node.admin.recipient.MissingAccounts.Wait;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.api.Topic;
import io.culver.runtime.Parallel;
import io.micrometer.core.instrument.Gauge;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Defers mail for unknown addresses while accounts may be missing, and reports that. */
public final class RecipientTopic implements Topic {
    public static final Commands<RecipientTopic> COMMANDS =
            new Commands<>(
                    List.of(ListWaiting.class, StartWaiting.class, StopWaiting.class),
                    Map.of(
                            "recipient",
                            "Lets mail for unknown addresses wait while accounts may be missing."));

    private static final Logger log = LoggerFactory.getLogger(RecipientTopic.class);

    private static final Duration BETWEEN_CHECKS = Duration.ofMinutes(1);
    private static final Duration BETWEEN_WRITES = Duration.ofSeconds(10);

    /** Reads of the directory, for a list. */
    private static final int AT_ONCE = 16;

    private final Recipients recipients;
    private final WaitingPeriod period;
    private final MissingAccounts missing;
    private final WaitingAddresses addresses;
    private final Sites sites;
    private final Clock clock;

    /** As last checked. */
    private volatile List<Wait> reported = List.of();

    private volatile boolean mayHaveAddresses = true;
    private volatile boolean hasWarned;

    /** What this site knows of the others. */
    public interface Sites {
        boolean servesNoUsers();

        /** When the latest site was replaced whose rescue is due. */
        Optional<Instant> lastDue();
    }

    public RecipientTopic(MailboxService core, Sites sites) {
        AccountStore store = core.accounts().store();
        this.sites = sites;
        clock = core.node().clock();
        recipients = core.accounts().recipients();
        period = new WaitingPeriod(store.registry(), clock);
        missing = new MissingAccounts(store.directory(), period, sites::lastDue, clock);
        addresses = new WaitingAddresses(store.registry());
        recipients.doubtBy(this::defers);
        core.accounts().domains().watch((_, after) -> isMade -> changed(isMade, after.isPresent()));
        for (Reason reason : Reason.values()) {
            Gauge.builder("culver_unknown_recipients_wait", this, it -> it.reports(reason) ? 1 : 0)
                    .tag("reason", reason.name().toLowerCase(Locale.ROOT))
                    .register(core.node().meters());
        }
    }

    private void changed(boolean isMade, boolean accountExists) {
        if (isMade) {
            missing.accountChanged(accountExists);
        }
    }

    private boolean reports(Reason reason) {
        return reason == Reason.NO_ACCOUNT
                ? missing.foundNone() && !sites.servesNoUsers()
                : reported.stream().anyMatch(it -> it.reason() == reason);
    }

    private boolean defers(LoginName address, boolean isCaught, BooleanSupplier isFormer) {
        // A deleted account may have come back after the backup, or at the lost site.
        Predicate<Wait> holdsBack =
                isCaught
                        ? missing::holdsBackCatchAll
                        : it -> it.reason() != Reason.NO_ACCOUNT || !isFormer.getAsBoolean();
        boolean waits = missing.waits().stream().anyMatch(holdsBack);
        if (waits) {
            mayHaveAddresses = true;
            addresses.add(address, clock.instant().truncatedTo(ChronoUnit.SECONDS));
        }
        return waits;
    }

    @Override
    public List<Round> rounds() {
        return List.of(
                Round.every(BETWEEN_CHECKS, "missing-accounts", _ -> review()),
                Round.every(BETWEEN_WRITES, "waiting-addresses", _ -> write()));
    }

    private void review() {
        period.deleteIfOver();
        missing.scan();
        if (check().isEmpty() && mayHaveAddresses) {
            addresses.clear();
            mayHaveAddresses = false;
            hasWarned = false;
        }
    }

    /** Reads the period, and scans nothing. */
    List<Wait> check() {
        missing.forgetPeriod();
        List<Wait> waits = sites.servesNoUsers() ? List.of() : missing.waitsAsScanned();
        reported = waits;
        if (!waits.isEmpty()) {
            mayHaveAddresses = true;
        }
        return waits;
    }

    private void write() {
        if (addresses.write() > 0 && !hasWarned) {
            hasWarned = true;
            log.atWarn()
                    .addKeyValue(
                            "reasons",
                            check().stream().map(it -> TextForms.format(it.reason())).toList())
                    .log(
                            "Accounts may be missing, so mail for unknown addresses waits; see culver recipient waiting");
        }
    }

    WaitingPeriod period() {
        return period;
    }

    ListWaiting.Waiting list() {
        write();
        missing.scan();
        List<Wait> waits = check();
        List<WaitingAddresses.Part> parts = waits.isEmpty() ? List.of() : addresses.read();
        List<WaitingAddresses.Address> all =
                parts.stream().flatMap(it -> it.addresses().stream()).toList();
        List<WaitingAddresses.Address> unknown =
                Parallel.map(AT_ONCE, all, this::ifUnknown).stream()
                        .flatMap(Optional::stream)
                        .sorted(WaitingAddresses.MOST_TRIED_FIRST)
                        .toList();
        return new ListWaiting.Waiting(
                waits, unknown, parts.stream().noneMatch(WaitingAddresses.Part::incomplete));
    }

    private Optional<WaitingAddresses.Address> ifUnknown(WaitingAddresses.Address listed) {
        return Optional.of(listed).filter(it -> !recipients.isKnown(it.address()));
    }
}
