package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.storage.bucket.BucketException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The work of a command: passes over accounts until no step waits. Retries, and gives up if that
 * brings no progress.
 */
public final class CommandRetries {
    /** Failures in a row that end a pass. */
    private static final int FAILED_ACCOUNTS = 8;

    private final ObjectEnvironment environment;
    private final Tally tally;
    private final AtomicReference<Optional<RuntimeException>> failure =
            new AtomicReference<>(Optional.empty());
    private final AtomicInteger failedInARow = new AtomicInteger();

    public CommandRetries(ObjectEnvironment environment, Tally tally) {
        this.environment = environment;
        this.tally = tally;
    }

    /**
     * Fails as the last pass did.
     *
     * @param accounts lists them anew for each pass
     */
    public void run(Consumer<Consumer<AccountId>> accounts, SharedVisits visits, Instant begun) {
        for (int failed = 0; ; ) {
            long before = progress();
            pass(accounts, visits.atOnce(), it -> visits.visit(it, begun, tally));
            Optional<RuntimeException> cause = failure.get();
            if (cause.isEmpty() && tally.waiting().isEmpty()) {
                return;
            }
            failed = progress() > before ? 0 : failed + (cause.isPresent() ? 1 : 0);
            if (failed == ObjectLimits.FAILED_PASSES) {
                throw cause.orElseThrow();
            }
            Duration wait =
                    cause.isPresent()
                            ? Duration.ZERO
                            : Duration.between(environment.now(), tally.waiting().orElseThrow());
            environment.pause().forAbout(Collections.max(List.of(wait, ObjectLimits.LEAST_ROUND)));
            checkAgain();
        }
    }

    private long progress() {
        return tally.count(Tally.Kind.INSTALLED)
                + tally.count(Tally.Kind.FREED)
                + tally.count(Tally.Kind.RETURNED);
    }

    private void checkAgain() {
        try {
            environment.watch().check();
        } catch (BucketException | MailException _) {
            // The next pass fails in the same way, if it needs what has failed.
        }
    }

    private void pass(
            Consumer<Consumer<AccountId>> accounts, int atOnce, Consumer<AccountId> visit) {
        tally.beginPass();
        failure.set(Optional.empty());
        failedInARow.set(0);
        try (var workers =
                new Workers(atOnce, visit.andThen(_ -> failedInARow.set(0)), this::failed)) {
            accounts.accept(account -> {
                if (failedInARow.get() >= FAILED_ACCOUNTS) {
                    throw failure.get().orElseThrow();
                }
                workers.begin(account);
            });
        } catch (BucketException | MailException e) {
            failure.set(Optional.of(e));
        }
    }

    private void failed(AccountId account, RuntimeException cause) {
        if (cause instanceof BucketException e) {
            environment.watch().failed(e);
        }
        failure.set(
                Optional.of(
                        cause instanceof MailException it
                                ? it.withText("account " + account.value() + ": " + it.getMessage())
                                : cause));
        failedInARow.incrementAndGet();
    }
}
