package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.upkeep.AccountRemoval;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.node.frame.access.LoginDemands;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the replaced account has revoked stays revoked, wherever the first unpack has ended. */
@Tag("slow")
class RepeatedUnpackTest extends WorldFixture {
    private static final String UNPACK = "account unpack {file:$file, replace:true}";

    @BeforeEach
    void revokeAfterThePack() {
        world.run(
                "account add {account:$king, password:$old}",
                "mailbox share {account:$ada, mailbox:'INBOX', with:$king, rights:'lr'}",
                "sieve put {account:$ada, name:'forward', script:'redirect \"eve@example.com\";'}",
                "sieve activate {account:$ada, name:'forward'}",
                MailScenes.PACK,
                "mailbox share {account:$ada, mailbox:'INBOX', with:$king, rights:''}",
                "sieve deactivate {account:$ada}",
                "account password {account:$ada, password:$new}",
                "account demand password {account:$ada, state:'on'}",
                "account delete {account:$ada}");
        world.isPrepared = true;
    }

    private String shares() {
        return result("mailbox shares {account:$ada}").toString();
    }

    private void repeatAndAssertRevoked() {
        world.run(UNPACK);

        assertFalse(shares().contains("king") || shares().contains("eve@"), shares());
        assertEquals(PasswordHash.LOCKED, world.accounts().names().entry(World.ADA).hash());
    }

    private void sweepAfter(Duration time) {
        world.clock.advance(time);
        DirectorySlice.ALL.forEach(world.accounts().intents()::finishAbandoned);
        AccountRemoval removal = world.second.core.removal();
        world.store
                .accounts()
                .directory()
                .findDeletion(world.ada)
                .filter(removal::isDue)
                .ifPresent(it -> removal.remove(it, () -> {}));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AccountDirectory.putDeletion",
                "AccountLog.delete",
                "MessageStore.put",
                "Registry.add journal-demands",
                "AccountDirectory.add"
            })
    void onlyTheRevokedThingsEnd(String write) {
        dieAt(write, UNPACK);
        sweepAfter(Duration.ofHours(20));

        repeatAndAssertRevoked();

        assertTrue(shares().contains("bob"), shares());
        assertTrue(
                new LoginDemands(world.store.accounts().registry(), world.clock)
                        .of(world.ada)
                        .password()
                        .isPresent());
    }

    @Test
    void withoutTheRecordNothingIsShared() {
        dieAt("AccountDirectory.add", "account unpack {file:$file, replace:true, asPacked:true}");
        world.clock.advance(IntentLimits.ABANDONED);

        repeatAndAssertRevoked();

        assertFalse(shares().contains("Team"), shares());
    }

    @Test
    void theRecordEndsWithTheRetention() {
        dieAt("MessageStore.put", UNPACK);
        sweepAfter(Duration.ofDays(1));
        sweepAfter(Duration.ofDays(40));

        assertEquals(Optional.empty(), world.store.accounts().directory().findDeletion(world.ada));
        assertFalse(Picture.of(world).keySet().stream().anyMatch(it -> it.contains("replaced")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"$old", "$new"})
    void aLockedPasswordCannotBeChosenAgain(String password) {
        world.run(UNPACK, "account password {account:$ada, password:$last}");

        String choice =
                "account password {account:$ada, presentPassword:$last, password:" + password + "}";
        assertTrue(
                assertThrows(MailException.class, () -> world.run(choice))
                        .has(Cause.FORMER_PASSWORD));
    }
}
