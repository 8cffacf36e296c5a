package io.culver.node.cut;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.limits.IntentLimits;
import io.culver.mailbox.domain.ObjectId;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import tools.jackson.databind.JsonNode;

/** What is tried on both stores. */
final class IntentScenes {
    private IntentScenes() {}

    /** Starts an operation at the first node, and returns when that hangs at such a write. */
    static FutureTask<String> pause(World world, String line, String write) {
        world.knife.aim(1, Fault.PAUSED, it -> it.startsWith(write));
        var request = new FutureTask<>(() -> world.run(world.first, line));
        Thread.startVirtualThread(request);
        eventually(() -> request.isDone() || world.knife.struck().isPresent());
        assertTrue(world.knife.struck().isPresent(), write);
        return request;
    }

    static void unpackPastAPausedAttempt(Stores stores, Path folder, String deletion) {
        try (var world = new World(stores, folder, Set.of())) {
            world.append(world.second, "INBOX", 200_000);
            world.run(
                    "account resync {account:$ada}",
                    MailScenes.PACK,
                    "account delete {account:$ada}");
            // Otherwise it keeps the credentials of the deleted account, to compare them.
            String more = deletion.startsWith("CredentialStore") ? ", asPacked:true" : "";
            FutureTask<String> first =
                    pause(world, "account unpack {file:$file" + more + "}", deletion);
            world.clock.advance(IntentLimits.ABANDONED);
            world.run("account unpack {file:$file}");
            world.append(world.second, "INBOX", 30);
            Set<ObjectId> objects = Set.copyOf(world.store.snapshots().list(world.ada));

            world.knife.wake();

            assertThrows(ExecutionException.class, first::get);
            world.first.awaitIdle();
            // At the first node, as the second one has the new rows in its caches.
            JsonNode verified =
                    World.parse(
                            world.run(world.first, "account verify {account:$ada, content:true}"));
            assertEquals(
                    "4 messages []",
                    verified.path("messages") + " messages " + verified.path("examples"));
            assertEquals(objects, Set.copyOf(world.store.snapshots().list(world.ada)));
        }
    }
}
