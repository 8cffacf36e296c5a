package io.culver.transfer.migration;

import io.culver.file.FileOwner;
import io.culver.file.Presence;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.transfer.InvalidInputException;
import io.culver.transfer.grpc.ServiceConnection;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.apache.commons.io.file.PathUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports many accounts, several at the same time. A failed account does not stop the others. */
public final class Migrations {
    private static final Logger log = LoggerFactory.getLogger(Migrations.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private final ServiceConnection client;
    private final Path records;
    private final RemoteServer server;
    private final AccountMigration.Options options;
    private final Listener listener;

    /**
     * @param records the directory for the records of what has been imported
     */
    public Migrations(
            ServiceConnection client,
            Path records,
            RemoteServer server,
            AccountMigration.Options options,
            Listener listener) {
        this.client = client;
        this.records = records;
        this.server = server;
        this.options = options;
        this.listener = listener;
    }

    /**
     * Deletes the records of an account, if there are any. They name its folders and messages.
     *
     * @param records as for the constructor
     */
    public static void deleteRecords(Path records, AccountId account) throws IOException {
        Path directory = directory(records, account);
        if (Presence.exists(directory)) {
            FileOwner.write(records, () -> PathUtils.deleteDirectory(directory));
        }
    }

    static Path directory(Path records, AccountId account) {
        return records.resolve(account.toString());
    }

    /** A user of the other server, and the account that gets their mail. */
    public record Account(RemoteLogin there, LoginName here) {}

    /** Called by several threads at once. */
    public interface Listener {
        /** The listener for the details of one account. */
        MigrationListener listenTo(Account account);

        /**
         * The import of an account has ended.
         *
         * @param failure why it ended early; empty if it did not
         */
        void ended(Account account, AccountMigration.Report report, Optional<String> failure);
    }

    /**
     * Imports the accounts, and returns whether all mail has been imported. Users whose mail goes
     * to the same account are imported one after the other.
     *
     * @param atOnce how many accounts are imported at the same time
     */
    public boolean run(List<Account> accounts, int atOnce) {
        Map<LoginName, List<Account>> byTarget = new LinkedHashMap<>();
        accounts.forEach(it -> byTarget.computeIfAbsent(it.here(), _ -> new ArrayList<>()).add(it));
        return inParallel(byTarget.values(), atOnce, this::runAll);
    }

    /** Runs a step for each element, and returns whether all have succeeded. */
    static <T> boolean inParallel(Collection<T> all, int atOnce, Predicate<T> step) {
        List<Callable<Boolean>> steps = new ArrayList<>();
        all.forEach(it -> steps.add(() -> step.test(it)));
        try (ExecutorService threads =
                Executors.newFixedThreadPool(atOnce, Thread.ofVirtual().factory())) {
            // Unlike Parallel.map, invokeAll passes an interrupt on to the steps.
            List<Boolean> results = threads.invokeAll(steps).stream().map(Parallel::await).toList();
            return !results.contains(false);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean runAll(List<Account> accounts) {
        boolean isComplete = true;
        for (Account account : accounts) {
            isComplete &= run(account);
        }
        return isComplete;
    }

    private boolean run(Account account) {
        var report = AccountMigration.Report.NOTHING;
        Optional<AccountMigration> migration = Optional.empty();
        Optional<String> failure = Optional.empty();
        try {
            AccountId id = client.findAccount(account.here());
            migration =
                    Optional.of(
                            new AccountMigration(
                                    client,
                                    id,
                                    directory(records, id),
                                    options,
                                    listener.listenTo(account)));
            migration.get().run(server, account.there(), FIRST_PAUSE);
        } catch (AccessDeniedException e) {
            failure = Optional.of("no permission: " + e.getMessage());
        } catch (IOException | MailException | InvalidInputException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            log.atError().setCause(e).addKeyValue("account", account.here()).log("Command failed");
            failure = Optional.of(e.toString());
        }
        if (migration.isPresent()) {
            report = migration.get().report();
        }
        listener.ended(account, report, failure);
        return failure.isEmpty() && report.leftOut() == 0;
    }
}
