package io.culver.node.admin.figures;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.MailException;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the installation. Each node counts its deliveries and its slices; one adds the rest. */
public final class FiguresTopic implements Topic {
    public static final Commands<FiguresTopic> COMMANDS =
            new Commands<>(List.of(ShowFigures.class), Map.of());

    private static final Logger log = LoggerFactory.getLogger(FiguresTopic.class);

    private final MailboxService core;
    private final BooleanSupplier isPrimary;
    private final AccountTotals totals;
    private final DayRecorder recorder;
    private final List<DirectorySlice> order = new ArrayList<>(DirectorySlice.ALL);

    public FiguresTopic(MailboxService core, Path data, BooleanSupplier isPrimary) {
        this.core = core;
        this.isPrimary = isPrimary;
        NodeEnvironment node = core.node();
        AccountStore store = core.accounts().store();
        var deliveries = new DeliveryCount();
        core.hooks().onCommit(deliveries);
        totals = new AccountTotals(store.directory(), core.mail().owners(), store.registry());
        File folder = data.toFile();
        Supplier<Disk> disk =
                () ->
                        new Disk(
                                node.peers().ownName(),
                                folder.getUsableSpace(),
                                folder.getTotalSpace());
        recorder =
                new DayRecorder(
                        store.registry(), deliveries::total, disk, node.clock(), node.random());
        // A node that is often restarted must not always count the same slices.
        Collections.rotate(order, Math.floorMod(node.clock().millis(), DirectorySlice.COUNT));
    }

    @Override
    public List<Round> rounds() {
        Duration period = FigureLimits.BETWEEN_REPORTS;
        return List.of(
                Round.every(period, "figures", this::report).firstAfter(period),
                Round.every(period, "account-totals", this::count).lengthy().firstAfter(period));
    }

    private void report(Pass pass) {
        recorder.save(pass.leads() ? levels() : DayRecorder.Levels.NONE);
    }

    /** At the pace of sweeping, and not at all on a node that does not sweep. */
    private void count(Pass pass) {
        long perSecond = core.config().sweptPerSecond();
        if (perSecond > 0 && isPrimary.getAsBoolean() && totals.areMany()) {
            Duration interval = Duration.ofSeconds(1).dividedBy(perSecond);
            pass.forEachOwn(order, slice -> totals.count(slice, () -> pass.pause(interval)));
            pass.nextAfter(FigureLimits.BETWEEN_COUNTS);
        }
    }

    private DayRecorder.Levels levels() {
        long connections =
                core.watches().sessions().frontEnds().stream()
                        .mapToLong(it -> it.sessions().orElse(0L))
                        .sum();
        return new DayRecorder.Levels(
                isPrimary.getAsBoolean() ? totals.total() : Optional.empty(),
                Optional.of(connections));
    }

    ShowFigures.Figures figures() {
        DayRecorder.Levels levels = levels();
        Instant now = core.node().clock().instant();
        StoredDay day = recorder.read(levels);
        return new ShowFigures.Figures(
                day.hoursUntil(now),
                levels.connections().orElseThrow(),
                day.disks(now),
                totals.twins());
    }

    @Override
    public void close() {
        try {
            if (recorder.hasUnsaved()) {
                recorder.save(DayRecorder.Levels.NONE);
            }
        } catch (MailException failure) {
            log.atInfo()
                    .addKeyValue("reason", failure.getMessage())
                    .log("The last deliveries are missing from the figures; the mail is stored");
        }
    }
}
