package io.culver.node.feature.transfer;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.transfer.mail.ImportReport;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.migration.AccountMigration;
import io.culver.transfer.migration.MigrationListener;
import io.culver.transfer.migration.Migrations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Collects what an import reports, and passes it on as progress. */
final class ImportTally implements Migrations.Listener, MigrationListener {
    /** Progress is passed on after this many octets, or this many reports. */
    private static final long STEP_OCTETS = 1 << 20;

    private static final int STEP_REPORTS = 100;

    private final Consumer<Imported> progress;
    private final List<Problem> problems = new ArrayList<>();
    private Supplier<AccountMigration.Report> counts =
            () -> new AccountMigration.Report(0, 0, 0, 0, 0, 0);
    private Optional<String> failure = Optional.empty();
    private long read;
    private long total;
    private long nextStep;
    private long reports;

    ImportTally(Consumer<Imported> progress) {
        this.progress = progress;
    }

    void count(MailImport files) {
        counts =
                () -> {
                    ImportReport it = files.report();
                    return new AccountMigration.Report(
                            it.imported(), it.octets(), it.alreadyThere(), 0, 0, it.damaged());
                };
    }

    Imported now() {
        AccountMigration.Report it = counts.get();
        return new Imported(
                it.imported(),
                it.octets(),
                it.known(),
                it.leftOut(),
                it.flagged(),
                it.deleted(),
                read,
                total,
                List.copyOf(problems));
    }

    /** Fails with {@code CANNOT} if an import from a server has ended early. */
    Imported result() {
        progress.accept(now()); // throws after a stop, whose refusals would count as losses
        if (failure.isPresent()) {
            throw new MailException(MailError.CANNOT, failure.get());
        }
        return now();
    }

    void readUpTo(long octets) {
        read = octets;
        if (read >= nextStep || ++reports % STEP_REPORTS == 0) {
            nextStep = read + STEP_OCTETS;
            progress.accept(now());
        }
    }

    void add(Problem.Kind kind, String where, String reason) {
        Problem.add(problems, kind, where, reason);
    }

    @Override
    public MigrationListener listenTo(Migrations.Account account) {
        return this;
    }

    @Override
    public void ended(
            Migrations.Account account, AccountMigration.Report report, Optional<String> why) {
        counts = () -> report;
        failure = why;
    }

    @Override
    public void leftOut(String where, String reason) {
        add(Problem.Kind.LEFT_OUT, where, reason);
    }

    @Override
    public void note(String where, String what) {
        add(Problem.Kind.NOTE, where, what);
        progress.accept(now());
    }

    @Override
    public void found(long octets) {
        total += octets;
    }

    @Override
    public void fetched(long octets) {
        readUpTo(read + octets);
    }
}
