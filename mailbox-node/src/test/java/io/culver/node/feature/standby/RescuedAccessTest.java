package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountService;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.model.login.AppPassword;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.node.feature.standby.rescue.RescueLimits;
import io.culver.node.feature.standby.rescue.Rescued;
import io.culver.node.feature.standby.rescue.SiteRescue;
import io.culver.node.feature.standby.store.SiteRows;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who reads rescued mail, and which revocations are repeated. */
class RescuedAccessTest extends Takeover {
    @Test
    void revokesRightsBeforeTheMailAndOnlyOnce() {
        old.share(ADA, ARCHIVE, "bob", "lr");
        List<String> others =
                IntStream.range(0, RescueLimits.PER_COMMIT + 20).mapToObj(it -> "a" + it).toList();
        others.forEach(it -> old.share(ADA, ARCHIVE, it, "lr"));
        takeOver();
        others.forEach(it -> old.share(ADA, ARCHIVE, it, ""));
        old.share(ADA, ARCHIVE, "bob", "");
        old.file(ADA, ARCHIVE, "private");
        rescueUntil("contents", 0);
        assertEquals(AccessControlList.NONE, next.state(ADA).requireMailbox(ARCHIVE).acl());
        next.share(ADA, ARCHIVE, "bob", "lr");
        next.file(ADA, ARCHIVE, "common");
        forgetPosition();
        assertEquals(1, rescue());
        assertEquals(List.of("common"), readByBob());
        assertEquals(List.of("private"), in("Rescued"));
    }

    @ParameterizedTest
    @CsvSource({"bob, bob, ''", "anyone, -bob, r", "anyone, anyone, l"})
    void privateMailComesToItsOwnMailbox(String reader, String changed, String rights) {
        old.share(ADA, ARCHIVE, reader, "lr");
        takeOver();
        old.share(ADA, ARCHIVE, changed, rights);
        old.file(ADA, ARCHIVE, "private");
        assertEquals(1, rescue());
        assertEquals(List.of("private"), in("Archive"));
        assertEquals(List.of(), readByBob());
    }

    @Test
    void newMailboxInheritsNoReaderThatItLacked() {
        old.share(ADA, ARCHIVE, "bob", "lr");
        takeOver();
        var below = new MailboxName("Archive/Private");
        old.file(ADA, below, "private");
        old.share(ADA, below, "bob", "");
        assertEquals(1, rescue());
        assertEquals(List.of("private"), in("Archive/Private"));
        assertEquals(List.of(), readByBob());
    }

    @Test
    void removalFromAnExcludedGroupOpensNothing() {
        old.share(ADA, ARCHIVE, "anyone", "lr");
        old.share(ADA, ARCHIVE, "-$team", "lr");
        old.groups().add(TEAM, BOBS);
        takeOver();
        old.groups().remove(TEAM, BOBS);
        next.file(ADA, ARCHIVE, "not for the team");

        assertEquals(0, rescue());

        assertEquals(List.of(GroupName.UNKNOWN), List.copyOf(next.groups().recorded(BOB)));
        assertEquals(List.of(), readByBob());
        assertEquals(
                List.of(
                        "# it opens mailboxes from which a former group has excluded the user: culver group remove '(unknown)' bob"),
                commands);
    }

    @Test
    void anAccountThatIsCopiedAfterTheMailCountsAsItsReader() {
        var last = new AccountId(new UUID(0, DirectorySlice.COUNT - 1));
        takeOver();
        old.file(ADA, ARCHIVE, "private");
        old.add(last, "cy");
        old.groups().add(TEAM, new LoginName("cy"));
        next.share(ADA, ARCHIVE, "$team", "lr");

        assertEquals(1, rescue());

        assertEquals(Set.of(TEAM), next.groups().recorded(last));
        assertEquals(List.of("private"), in("Rescued"));
    }

    @Test
    void aUserWhoseGroupWasShippedWithoutItsListCountsAsAReader() {
        old.groups().add(TEAM, BOBS);
        takeOver();
        next.raw.accounts().sharing().delete(Groups.usersOf(TEAM), BOB);
        old.file(ADA, ARCHIVE, "private");
        next.share(ADA, ARCHIVE, "$team", "lr");

        assertEquals(1, rescue());

        assertEquals(List.of(), readByBob());
        assertEquals(List.of(BOBS), next.groups().users(TEAM));
    }

    @Test
    void laterUserOfAGroupReadsNoRescuedMail() {
        old.share(ADA, ARCHIVE, "$team", "lr");
        takeOver();
        old.file(ADA, ARCHIVE, "private");
        old.add(CY, "cy");
        old.share(CY, ARCHIVE, "$team", "lr");
        old.file(CY, ARCHIVE, "of cy");
        next.groups().add(TEAM, BOBS);
        next.file(ADA, new MailboxName("Rescued"), "common");
        next.share(ADA, new MailboxName("Rescued"), "$team", "lr");
        assertEquals(2, rescue());
        assertEquals(List.of("common"), readByBob());
        assertEquals(List.of("private"), in("Rescued-2"));
    }

    @Test
    void guestFindsAMailboxWhoseRightsWereShippedWithoutTheirRecord() {
        old.share(ADA, ARCHIVE, "bob", "lr");
        takeOver();
        next.raw.accounts().sharing().delete(BOB, ADA);
        old.file(ADA, ARCHIVE, "common");
        assertEquals(1, rescue());
        assertEquals(List.of("common"), readByBob());
    }

    private static void grant(SimulatedSite site) {
        AccountService accounts = site.core.accounts();
        site.groups().add(TEAM, BOBS);
        accounts.actingUsers().add(BOB);
        var _ =
                accounts.appPasswords()
                        .add(
                                BOB,
                                new AppPassword.Terms(
                                        "phone",
                                        Optional.empty(),
                                        List.of(),
                                        AppPassword.Access.FULL));
        accounts.secondFactors().remove(BOB);
        accounts.accounts().setDisabled(BOBS, false);
    }

    private void loseRevocations() {
        grant(old);
        takeOver();
        AccountService accounts = old.core.accounts();
        old.groups().remove(TEAM, BOBS);
        accounts.actingUsers().remove(BOB);
        accounts.appPasswords().revoke(BOB, "phone");
        accounts.secondFactors().require(BOB);
        accounts.accounts().setDisabled(BOBS, true);
        old.deliver(ADA, "lost");
    }

    private void assertAccess(boolean expected) {
        AccountService accounts = next.core.accounts();
        assertEquals(
                Collections.nCopies(5, expected),
                List.of(
                        next.groups().of(BOB).contains(TEAM),
                        accounts.actingUsers().contains(BOB),
                        !accounts.appPasswords().list(BOB).isEmpty(),
                        accounts.secondFactors().kind(BOB) == SecondFactors.Kind.NONE,
                        !next.here.entry(BOB).orElseThrow().isDisabled()));
    }

    @Test
    void revokesBeforeAnyMailAndNotAgainAtALaterPrimary() {
        loseRevocations();
        rescueUntil("contents", 0);
        assertAccess(false);
        grant(next);
        takeOverAgain();
        assertEquals(1, rescue());
        assertAccess(true);
        assertEquals(List.of(), commands);
    }

    @Test
    void renamingPreventsNoRevocation() {
        loseRevocations();
        next.core.accounts().accounts().rename(BOBS, new LoginName("robert"), false);
        assertEquals(1, rescue());
        assertAccess(false);
        assertEquals(List.of(), commands);
    }

    @Test
    void revokesNothingByAnOlderBackupOfTheFormerPrimary() {
        loseRevocations();
        old.here.rows().updateStandbyReport(_ -> SiteRows.StandbyReport.NONE);
        assertEquals(1, rescue());
        assertAccess(true);
        assertTrue(
                commands.contains(
                        "# either site may have changed this: culver group remove team bob"),
                commands::toString);
    }

    private static PasswordHash hash(SimulatedSite site, AccountId account) {
        return site.here.entry(account).orElseThrow().hash();
    }

    @Test
    void lostPasswordPrevailsOverARenewedHashButNotOverALaterPassword() {
        old.add(CY, "cy");
        takeOver();
        old.core
                .accounts()
                .accounts()
                .setPassword(new LoginName("ada"), Secret.of("lost password"));
        old.core.accounts().accounts().setPassword(BOBS, Secret.of("lost password"));
        next.core.accounts().accounts().setPassword(BOBS, Secret.of("later password"));
        PasswordHash later = hash(next, BOB);
        for (AccountId renewed : List.of(ADA, CY)) {
            DirectoryEntry entry = next.here.entry(renewed).orElseThrow();
            var _ = next.directory().replace(entry, entry.with(later));
        }
        assertEquals(0, rescue());
        assertEquals(
                List.of(hash(old, ADA), later, later),
                List.of(hash(next, ADA), hash(next, BOB), hash(next, CY)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void theLatestPasswordPrevailsInAnyOrderOfRescues(boolean isOldestFirst) {
        takeOver();
        old.core
                .accounts()
                .accounts()
                .setPassword(new LoginName("ada"), Secret.of("first password"));
        old.core.accounts().accounts().setPassword(BOBS, Secret.of("first password"));
        try (SimulatedSite second = takeOverFromSecond()) {
            second.core.accounts().accounts().setPassword(BOBS, Secret.of("second password"));

            next.addresses.put("first:1", old);
            next.addresses.put("second:1", second);
            List<String> sites = List.of("first:1", "second:1");
            for (String it : isOldestFirst ? sites : sites.reversed()) {
                assertEquals(0, next.rescue(Optional.of(it), commands::add).failed());
            }

            assertEquals(List.of(), next.here.formers().due());
            assertEquals(
                    List.of(hash(old, ADA), hash(second, BOB)),
                    List.of(hash(next, ADA), hash(next, BOB)));
        }
    }

    @Test
    void aResumedRescueSaysSoAndNamesTheMailThatWasPutAside() {
        takeOver();
        old.file(ADA, ARCHIVE, "private");
        next.share(ADA, ARCHIVE, "bob", "lr");
        rescueUntil("markRescued", 0);

        SiteRescue.Sums sums = next.rescue(commands::add);

        assertTrue(sums.isResumed());
        assertEquals(0, sums.messages());
        assertEquals(
                List.of("# ada: mail that would have had new readers came to Rescued"), commands);
    }

    @Test
    void leavesANameThatBothSitesHaveGivenToTheOperator() {
        takeOver();
        old.add(CY, "cy");
        next.add(new AccountId(new UUID(4, 4)), "cy");

        assertEquals(0, rescue());

        assertEquals(
                List.of(
                        "# another account has this name here: culver account rename rescued-00000000-cy cy"),
                commands);
    }

    @Test
    void disablesADeletedAccountAndLeavesANewOne() {
        takeOver();
        old.core.accounts().accounts().deletion().delete(BOBS);
        next.add(CY, "cy");
        assertEquals(0, rescue());
        assertEquals(
                List.of(false, true, false),
                next.accounts().stream().map(DirectoryEntry::isDisabled).toList());
        assertEquals(List.of("culver account delete bob"), commands);
    }

    @Test
    void anAccountHasOneOutcomeOfAllStages() {
        takeOver();
        old.deliver(BOB, "lost");
        old.share(BOB, MailboxName.INBOX, "ada", "lr");
        old.core.accounts().accounts().setDisabled(BOBS, true);
        var expected =
                new Rescued(
                        "bob",
                        1,
                        0,
                        List.of("rights on mailboxes"),
                        Optional.empty(),
                        false,
                        List.of("revocation: culver account disable bob"));
        assertEquals(List.of(expected), next.rescue(commands::add).outcomes());
    }

    @Test
    void namesARevocationThatItDoesNotRepeatAsLost() {
        loseRevocations();
        forgetThatNotesBegan();
        assertEquals(
                List.of("app passwords or second factor", "disabling or enabling", "groups"),
                next.rescue(commands::add).outcomes().stream()
                        .flatMap(it -> it.lost().stream())
                        .toList());
    }

    @Test
    @Tag("slow")
    void writesAllCommandsAndNamesFailuresBeyondTheBounds() {
        List<AccountId> many =
                IntStream.rangeClosed(0, RescueLimits.NAMED)
                        .mapToObj(it -> new AccountId(new UUID(9, it)))
                        .toList();
        many.forEach(it -> old.add(it, "u" + it));
        takeOver();
        String script = "#".repeat(4 * RescueLimits.REPORT_LENGTH / RescueLimits.NAMED);
        for (AccountId it : many) {
            old.core.accounts().accounts().setDisabled(new LoginName("u" + it), true);
            old.execute(
                    it,
                    new Request.SetMetadata(
                            Optional.empty(),
                            UserScripts.of(Map.of()).put(new ScriptName("s"), script)));
        }
        old.deliver(BOB, "lost");
        next.core.accounts().accounts().deletion().delete(BOBS);
        SiteRescue.Sums sums = next.rescue(commands::add);
        assertEquals(many.size(), commands.size());
        assertEquals(RescueLimits.NAMED, sums.outcomes().size());
        assertTrue(sums.outcomes().getLast().failure().orElseThrow().contains("undelete it"));
    }

    @Test
    void writesNoNotesAndGuessesNothingAfterAPromotionByTheLastRelease() {
        loseRevocations();
        forgetThatNotesBegan();
        next.add(CY, "cy");
        assertEquals(Set.of(), next.here.later().since(0, CY));
        assertEquals(1, rescue());
        assertAccess(true);
    }

    private void forgetThatNotesBegan() {
        Registry registry = next.raw.accounts().registry();
        assertTrue(
                registry.delete(
                        registry.find(
                                        "site-changed " + SharingRecords.derived("notes", "begun"),
                                        "1")
                                .orElseThrow()));
    }
}
