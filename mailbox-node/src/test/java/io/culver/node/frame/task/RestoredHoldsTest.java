package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.ResyncAccount;
import io.culver.node.admin.cluster.AdoptStore;
import io.culver.node.feature.backup.StoreStart;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.EraseAccount;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.storage.LostChanges;
import io.culver.storage.embedded.EmbeddedConfig;
import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restored store keeps its legal holds, and destroys nothing while it may lack others. */
@Tag("slow")
class RestoredHoldsTest extends ExpiredMailFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopySweepsAWeekAfterAnotherNodeHasAdoptedIt(boolean byResync) throws IOException {
        home.service.copy().mark();
        EmailId old = addExpired("ancient");
        assertTrue(hasAfterSweep(home, old));
        TaskNode other = node("other");
        assertEquals(
                1, other.service.node().meters().get("culver_sweeping_paused").gauge().value());

        Gauge closed = other.service.node().meters().get("culver_store_closed").gauge();
        assertEquals(1, closed.value());

        Operation<?, ?> adoption =
                byResync ? new ResyncAccount(Optional.empty(), true) : new AdoptStore();
        other.run(OPERATOR, adoption);
        assertEquals(0, closed.value());

        clock.advance(BackupLimits.SWEEPING_PAUSE.minusMinutes(1));
        assertFalse(other.run(OPERATOR, new AdoptStore()).wasCopy());
        assertTrue(hasAfterSweep(home, old));
        clock.advance(byResync ? BEYOND_RETENTION : Duration.ofMinutes(1));
        assertFalse(hasAfterSweep(home, old));
    }

    @Test
    void onlyOfficersLearnOfItsHolds() {
        hold(home);
        home.service.copy().mark();

        assertEquals(List.of(), home.run(home.administrator("root"), new AdoptStore()).matters());
        assertEquals(
                List.of(new AdoptStore.KeptMatter(new MatterName("order-17"), 1)),
                home.run(OPERATOR, new AdoptStore()).matters());
    }

    @Test
    void administratorsDestroyNothingMeanwhile() throws IOException {
        Caller root = home.administrator("root");
        byte[] empty = pack(root);
        EmailId email = add("present", 10);
        home.service.copy().mark();
        home.run(root, new AdoptStore());

        home.run(root, new DeleteAccount(NAME, true));

        refuses(
                MailError.NO_SUCH_ACCOUNT,
                () -> home.accounts().deletion().undelete(NAME, UnaryOperator.identity()));
        refuses(
                MailError.PERMISSION_DENIED,
                () -> home.run(root, new EraseAccount(NAME, Optional.empty())));
        refuses(MailError.PERMISSION_DENIED, () -> unpack(home, root, empty, false));
        hold(home);
        remove(home);
        assertTrue(has(home, email));
    }

    @Test
    void theOperatorRepeatsErasures() {
        EmailId email = add("present", 10);
        home.service.copy().mark();

        home.run(OPERATOR, new DeleteAccount(NAME, true));

        assertFalse(has(home, email));
    }

    @Test
    void aBackupHasAnErasedAccountWhole() throws IOException {
        EmailId old;
        try (Store original = open("original")) {
            ada = home.accounts().findOrAdd(NAME).account();
            hold(home);
            old = addExpired("ancient");
            home.accounts().deletion().deleteNow(NAME);
            remove(home);
            original.backup().writeTo(folder.resolve("backup"));
            stop(home);
        }
        try (Store _ = open("backup")) {
            assertTrue(home.run(OPERATOR, new AdoptStore()).wasCopy());
            clock.advance(Duration.ofDays(365));
            remove(home);

            List<EmailId> named = new ArrayList<>();
            owners(home)
                    .shipped(ada)
                    .replay((_, _, entry) -> {
                        entry.change().contents().forEach(it -> named.add(it.email()));
                        return true;
                    });
            assertEquals(List.of(old), named);
            assertTrue(has(home, old));
            stop(home);
        }
    }

    @Test
    void aRecoveredStoreWaitsWithoutAnAdoption() {
        var lost =
                new LostChanges() {
                    @Override
                    public boolean exist() {
                        return true;
                    }

                    @Override
                    public void forget() {}
                };
        var recovered =
                new Store(
                        store.accountLog(),
                        store.snapshots(),
                        store.messages(),
                        store.blobs(),
                        store.indexManifests(),
                        store.parcels(),
                        store.retentions(),
                        store.uidls(),
                        store.expiries(),
                        store.positions(),
                        store.marks(),
                        store.accounts(),
                        store.disk(),
                        store.backup(),
                        lost,
                        Optional.empty(),
                        store.layout(),
                        () -> {});

        new StoreStart(recovered, Runnable::run, clock, new SecureRandom()).run();

        clock.advance(BackupLimits.SWEEPING_PAUSE.minusMinutes(1));
        assertTrue(owners(home).guard().isPaused());
        clock.advance(Duration.ofMinutes(1));
        assertFalse(owners(home).guard().isPaused());
    }

    @Test
    void contentsThatAreNewerThanTheRestoredLogGoWithTheAccount() {
        EmailId email = add("present", 10);
        var newer = new EmailId(owners(home).owner(ada).current().nextEmail().value() + 5_000);
        store.messages()
                .get(ada, List.of(email))
                .found()
                .values()
                .forEach(it -> store.messages().put(ada, newer, it.decode()));
        home.service.mail().lives().begin(ada, Optional.empty());
        assertTrue(has(home, newer));

        home.accounts().deletion().deleteNow(NAME);

        assertFalse(has(home, newer));
    }

    private Store open(String name) throws IOException {
        Store opened = EmbeddedStore.open(EmbeddedConfig.in(folder.resolve(name)));
        new StoreStart(opened, Runnable::run, clock, new SecureRandom()).run();
        home = new TaskNode(opened, clock, folder.resolve(name + "-data"));
        return opened;
    }
}
