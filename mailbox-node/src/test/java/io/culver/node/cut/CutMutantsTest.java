package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountService;
import io.culver.accounts.session.PresentCredentials;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.node.feature.standby.Hook;
import io.culver.runtime.WritePermit;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each mechanism is taken away once. The cuts must pass with it, and fail without it. */
@Tag("slow")
class CutMutantsTest {
    @TempDir Path folder;

    private static Scene scene(String command) {
        return CutOperationsTest.all().stream()
                .filter(it -> it.command().equals(command))
                .findFirst()
                .orElseThrow();
    }

    private static Stores with(Function<Store, Hook> mutant) {
        return knife -> {
            Stores.Opened it = Stores.MEMORY.open(knife);
            Hook hook = mutant.apply(it.cut());
            return new Stores.Opened(it.plain(), Hook.beforeAll(it.cut(), () -> hook));
        };
    }

    private void assertCaught(Scene mutated, Stores stores, Fault fault, String thing) {
        assertEquals(
                List.of(),
                new Cuts(scene(mutated.command()), Stores.MEMORY, folder).run(List.of(fault)));
        String violations = new Cuts(mutated, stores, folder).run(List.of(fault)).toString();
        assertTrue(violations.contains(thing), violations);
    }

    @Test
    void intentsThatAreNotStored() {
        Hook forgetting =
                (name, arguments, call) ->
                        name.equals("Registry.add")
                                        && AccountSections.INTENTS.has(
                                                ((Registry.Row) arguments.getFirst()).section())
                                ? Optional.of(true)
                                : call.get();
        assertCaught(
                scene("account rename"), with(_ -> forgetting), Fault.DEAD, "ADA found by BOB");
    }

    @Test
    void rightsInALaterCommitThanTheirFolder() {
        assertCaught(
                scene("account bring-back"),
                with(CutMutantsTest::splitting),
                Fault.REFUSED,
                "ADA mailbox Team/Salaries after");
    }

    private static Hook splitting(Store store) {
        return (name, arguments, call) -> {
            if (!name.equals("AccountLog.append")) {
                return call.get();
            }
            var commit = (Commit) arguments.get(2);
            var head = (Head) arguments.get(1);
            for (Octets entry : commit.entries()) {
                AppendOutcome outcome =
                        store.accountLog()
                                .append(
                                        (AccountId) arguments.get(0),
                                        head,
                                        new Commit(commit.id(), List.of(entry)));
                if (!(outcome instanceof AppendOutcome.Appended(var next))) {
                    return Optional.of(outcome);
                }
                head = next;
            }
            return Optional.of(new AppendOutcome.Appended(head));
        };
    }

    private static Stores withoutPermits() {
        return with(_ -> (_, _, call) -> WritePermit.NONE.get(call));
    }

    @Test
    void writesAfterTheTimeLimit() {
        assertCaught(scene("account password"), withoutPermits(), Fault.PAUSED, "ADA password");
    }

    @Test
    void writesThatAreNotReported() {
        assertCaught(scene("account disable"), withoutPermits(), Fault.DEAD, "UNAVAILABLE, left");
    }

    @Test
    void deletionsAfterTheClaim() {
        var failure =
                assertThrows(
                        AssertionError.class,
                        () ->
                                IntentScenes.unpackPastAPausedAttempt(
                                        withoutPermits(), folder, "MessageStore.delete"));
        assertTrue(failure.toString().contains("missing"), failure::toString);
    }

    @Test
    void renewalsThatSeeNoPassword() {
        assertCaught(
                scene("account password").after(CutMutantsTest::blind),
                Stores.MEMORY,
                Fault.DEAD,
                "session by password");
    }

    private static void blind(World world, CutNode node) {
        AccountService accounts = node.core.accounts();
        accounts.grants()
                .compareWith(
                        new PresentCredentials(
                                MemoryAccountStore.open().directory(),
                                accounts.credentials(),
                                accounts.names(),
                                new Standings(
                                        MemoryAccountStore.open().directory(),
                                        new Leavers(
                                                IdentitySources.NONE,
                                                accounts.store(),
                                                Clock.systemUTC()),
                                        _ -> false)));
    }
}
