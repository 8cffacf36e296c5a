package io.culver.perf.remote;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.frame.api.Pages;
import io.culver.perf.day.Crew;
import io.culver.perf.day.Login;
import io.culver.perf.service.AccountUpload;
import io.culver.standalone.administration.AdministrationClient;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Makes and removes the accounts of a run, with the rights of {@code culver account}. Each
 * operation connects anew: the node may have restarted with another token.
 */
final class LoadAccounts {
    private static final int REMOVED_AT_ONCE = 8;

    private final Path data;
    private final Ticker ticker;

    @FunctionalInterface
    private interface Operation {
        void run(AdministrationClient client) throws InterruptedException;
    }

    LoadAccounts(Path data, Ticker ticker) {
        this.data = data;
        this.ticker = ticker;
    }

    /** Checks that the node answers and accepts the token. */
    void check() throws InterruptedException {
        run(
                "administer accounts",
                client -> {
                    try {
                        var _ = client.findAccount(new LoginName("nobody@load.invalid"));
                    } catch (MailException e) {
                        if (e.error() != MailError.NO_SUCH_ACCOUNT) {
                            throw e;
                        }
                    }
                });
    }

    /**
     * Makes the accounts. An interrupt waits for the running call, so that no account appears after
     * {@link #remove} has listed them.
     */
    void make(RunKey key) throws InterruptedException {
        run(
                "make the accounts",
                client -> {
                    var isStopped = new AtomicBoolean();
                    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
                        try {
                            thread.submit(() -> upload(client, key, isStopped::get)).get();
                        } catch (ExecutionException e) {
                            throw e.getCause() instanceof RuntimeException cause
                                    ? cause
                                    : new IllegalStateException(e);
                        } finally {
                            isStopped.set(true);
                        }
                    }
                });
    }

    private void upload(AdministrationClient client, RunKey key, BooleanSupplier isStopped) {
        Runnable onMade = ticker.count("making accounts in " + key.domain(), key.accounts());
        var upload =
                new AccountUpload(
                        client,
                        (account, reason) -> {
                            throw new CannotRun(
                                    "the account " + account + " was refused: " + reason);
                        });
        for (int i = 0; i < key.accounts(); i++) {
            if (isStopped.getAsBoolean()) {
                return;
            }
            Login login = key.login(i);
            upload.addWithPassword(login.name(), login.password());
            onMade.run();
        }
        upload.flush();
    }

    /** Removes those of the key's accounts that exist, with their mail. */
    void remove(RunKey key) throws InterruptedException {
        run(
                "remove the accounts",
                client -> {
                    List<String> names =
                            Pages.joined(
                                            ListAccounts.of(
                                                    Optional.of(new DomainName(key.domain()))),
                                            client::run)
                                    .accounts()
                                    .stream()
                                    .map(it -> it.account().value())
                                    .filter(key::names)
                                    .toList();
                    Runnable onRemoved = ticker.count("removing accounts", names.size());
                    Crew.forEach(
                            names.size(),
                            REMOVED_AT_ONCE,
                            index -> {
                                client.run(
                                        new DeleteAccount(new LoginName(names.get(index)), true));
                                onRemoved.run();
                            });
                });
    }

    private void run(String what, Operation operation) throws InterruptedException {
        try (var client = AdministrationClient.open(data)) {
            operation.run(client);
        } catch (MailException | StatusRuntimeException e) {
            throw new CannotRun("cannot " + what + " by --data " + data + ": " + e.getMessage(), e);
        }
    }
}
