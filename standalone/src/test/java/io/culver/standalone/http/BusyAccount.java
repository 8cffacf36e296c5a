package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.intent.Claim;
import io.culver.accounts.store.Intent;
import io.culver.model.AccountId;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/** An account whose operation and whose user's task are unfinished until it is closed. */
final class BusyAccount implements AutoCloseable {
    static final String NAME = "busy@example.org";

    private final ServedApi api;
    private final String token;
    private final Claim operation;
    private final Semaphore release = new Semaphore(0);
    private final ServedApi.Answer task;

    BusyAccount(KeyedServer server, int month) throws Exception {
        api = server.api;
        token = api.logIn(NAME, ServedApi.PASSWORD);
        AccountId id = server.idOf(NAME);
        assertEquals(2, server.deliver(NAME, "busy" + month));
        operation =
                server.core()
                        .accounts()
                        .accounts()
                        .intents()
                        .claim(Intent.Kind.NONE, id, List.of());
        holdCommits(server, id);
        task =
                api.call(
                        token,
                        "account restore",
                        "account",
                        NAME,
                        "at",
                        server.now().toString(),
                        "mailbox",
                        "INBOX",
                        "into",
                        "Restored" + month);
        assertEquals(202, task.status(), task.body());
        eventually(() -> new RowKinds(server).has("task-node"));
    }

    private void holdCommits(KeyedServer server, AccountId id) throws InterruptedException {
        var isHeld = new CountDownLatch(1);
        var owner = server.core().mail().owners().owner(id);
        Thread.startVirtualThread(() ->
                owner.executeTogether(
                        "busy",
                        _ -> {
                            isHeld.countDown();
                            release.acquireUninterruptibly();
                            release.release(); // a plan can be made again
                        }));
        isHeld.await();
    }

    @Override
    public void close() {
        release.release();
        operation.end();
        ServedApi.Answer ended = api.awaited(token, task);
        assertEquals("done", ended.ok().path("state").asString(), ended.body());
    }
}
