package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.intent.Claim;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Intent;
import io.culver.mailbox.limits.SharingLimits;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What operators see of interrupted operations, also of those that versions before 0.6 have left.
 */
@Tag("slow")
class UnfinishedOperationsTest extends WorldFixture {
    private static final String RENAME = "account rename {account:$ada, newName:$king}";

    private String unfinished(String name) {
        return result("account show {account:%s}".formatted(name))
                .at("/unfinished/operation")
                .asString();
    }

    private String difference(String name) {
        return result("account verify {account:%s}".formatted(name))
                .at("/examples/0/text")
                .asString();
    }

    private Map<String, String> accounts() {
        Map<String, String> things = Picture.of(world);
        things.keySet().removeIf(it -> !it.matches("(ADA|BOB|group) .*"));
        return things;
    }

    private void leaveRecord() {
        world.store
                .accounts()
                .directory()
                .putDeletion(
                        new Deletion(
                                world.accounts().names().entry(World.ADA), world.clock.instant()));
    }

    @Test
    void showNamesAnIntentUntilARoundHasFinishedIt() {
        assertEquals(MailError.OUTCOME_UNKNOWN, dieAt("Registry.delete domain-member", RENAME));
        assertEquals("rename", unfinished("$king"));
        world.onSecond =
                (name, _, call) -> {
                    assertNotEquals("AccountDirectory.forEach", name);
                    return call.get();
                };

        world.clock.advance(IntentLimits.ABANDONED);
        DirectorySlice.ALL.forEach(world.accounts().intents()::finishAbandoned);

        assertEquals("", unfinished("$king") + difference("$king"));
    }

    @Test
    void anAbandonedArrivalIsRolledBack() {
        world.run(MailScenes.PACK, "account delete {account:$ada}");
        dieAt("AccountLog.append", "account unpack {file:$file}");
        String refusal =
                String.valueOf(
                        assertThrows(MailException.class, () -> unfinished("$ada")).getMessage());
        assertTrue(refusal.contains("unfinished: arrival"), refusal);

        world.pass(Duration.ofHours(1));

        assertEquals("0", accounts().get("ADA remains"));
    }

    /** As after the restore of a backup, whose tables are of different moments. */
    @ParameterizedTest
    @EnumSource(Intent.Kind.class)
    void anOutdatedIntentTakesNothingFromALiveAccount(Intent.Kind kind) {
        world.run(RENAME);
        Map<String, String> before = accounts();
        Claim claim = world.accounts().intents().claim(kind, world.ada, List.of(World.ADA));
        claim.note(0);
        claim.abandon();

        world.pass(Duration.ofMinutes(5));

        assertEquals(before, accounts());
        assertEquals("", unfinished("$king"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MessageStore.delete",
                "AccountLog.delete",
                "SnapshotStore.delete",
                "CredentialStore.delete"
            })
    void aPausedUnpackSparesWhatItsRepetitionHasRestored(String write) {
        IntentScenes.unpackPastAPausedAttempt(Stores.MEMORY, folder.resolve("own"), write);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldDeleteIsNamedAndNeverCompleted(boolean hasRecord) {
        Map<String, String> before = accounts();
        world.second.core.mail().owners().statuses().close(world.ada);
        if (hasRecord) {
            leaveRecord();
        }

        world.pass(Duration.ofDays(40));

        assertEquals("delete", unfinished("$ada"));
        assertTrue(difference("$ada").contains("the account is closed"));
        assertEquals(1, result("account verify {all:true}").path("differences").asInt());
        world.run("account undelete {account:$ada}");
        assertEquals(before, accounts());
    }

    @Test
    void anOldUndeleteIsNamedAndCostsNothing() {
        world.run("account second-factor {account:$ada, state:'on'}");
        Map<String, String> before = accounts();
        leaveRecord();
        assertEquals("undelete", unfinished("$ada"));
        assertTrue(difference("$ada").contains("undelete was interrupted"));
        assertThrows(
                MailException.class,
                () -> world.run("site erase {account:$ada, id:'%s'}".formatted(world.ada)));

        world.pass(Duration.ofDays(40));

        assertEquals(before, accounts());
    }

    @Test
    void itsRecordGivesARenamedAccountNoSecondEntry() {
        leaveRecord();
        world.accounts().names().rename(World.ADA, new LoginName(world.value("king")), false);
        assertEquals(
                MailError.NO_SUCH_ACCOUNT,
                assertThrows(
                                MailException.class,
                                () -> world.run("account undelete {account:$ada}"))
                        .error());
    }

    @Test
    void anOldRenameIsNamedWithItsRemedy() {
        world.accounts().names().rename(World.ADA, new LoginName(world.value("king")), false);
        assertTrue(
                difference("$king")
                        .endsWith("'culver account rename king@b.example king@b.example'"));
        world.run("account rename {account:$king, newName:$king}");
        assertEquals("", difference("$king"));
    }

    @Test
    void aFolderStaysPrivateBelowOneWithMoreRightsThanACommitTakes() {
        for (int i = 1; i < SharingLimits.ACL_ENTRIES; i++) {
            world.values.put("group", "$g" + i);
            world.run("mailbox share {account:$ada, mailbox:'Team', with:$group, rights:'lr'}");
        }
        world.run("mailbox share {account:$ada, mailbox:'Team/Salaries', with:$group, rights:'l'}");
        Map<String, String> before = accounts();

        world.run(MailScenes.DELETE, "account bring-back {account:$ada}");

        assertEquals(before, accounts());
    }

    @Test
    void anUnpackThatIsRolledBackStopsNoMailOfAGroup() {
        var address = new LoginName("all@a.example");
        world.run(
                "group address add {group:'team@a.example', address:'all@a.example'}",
                MailScenes.PACK,
                "account delete {account:$ada}");
        dieAt("AccountLog.append", "account unpack {file:$file}");
        assertEquals(List.of(World.BOB), world.second.core.accounts().recipients().expand(address));

        world.pass(Duration.ofMinutes(5));

        assertEquals(
                List.of(World.BOB),
                world.accounts().groups().users(new GroupName("team@a.example")));
    }

    @ParameterizedTest
    @ValueSource(strings = {RENAME, "account delete {account:$ada}"})
    void aRepetitionFinishesTheFirstAttemptBeforeItFindsNoAccount(String line) {
        dieAt("Registry.delete domain-member", line);
        world.clock.advance(IntentLimits.ABANDONED);

        assertEquals(
                MailError.NO_SUCH_ACCOUNT,
                assertThrows(MailException.class, () -> world.run(line)).error());

        assertEquals(Optional.empty(), world.accounts().intents().find(world.ada));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void anUnpackCallsAMembershipDroppedOnlyIfItHasEnded(int hours) {
        world.run(MailScenes.PACK, "account delete {account:$ada, now:true}");
        world.pass(Duration.ofHours(hours));
        boolean isDropped =
                result("account unpack {file:$file}").toString().contains("the membership in");

        assertEquals(hours > 0, isDropped);
        assertEquals(isDropped, world.accounts().groups().listedFor(world.ada).isEmpty());
    }
}
