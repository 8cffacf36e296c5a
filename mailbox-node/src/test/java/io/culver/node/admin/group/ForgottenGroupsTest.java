package io.culver.node.admin.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.GroupTimes;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.Cause;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.admin.account.TestNode;
import io.culver.node.admin.mailbox.Grantee;
import io.culver.node.admin.mailbox.RightLetters;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets the shares of a group whose users are gone. */
class ForgottenGroupsTest {
    private static final GroupName TEAM = new GroupName("team");

    private final ManualClock clock = new ManualClock();
    private TestNode node;
    private LoginName bob;
    private LoginName eve;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        node = new TestNode(data, MemoryStore.open(), clock);
        bob = node.add("bob");
        eve = node.add("eve");
        run(
                new ShareMailbox(
                        node.add("ada"),
                        MailboxName.INBOX,
                        new Grantee("$team"),
                        new RightLetters("lr"),
                        Optional.empty()));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void run(Operation<?, ?> operation) {
        var _ = node.node.dispatcher().run(operation, Caller.OPERATOR);
    }

    private void assertRefused(LoginName user) {
        var refusal = assertThrows(MailException.class, () -> run(new AddToGroup(TEAM, user)));
        assertTrue(refusal.has(Cause.FORGOTTEN_GROUP));
        assertEquals(Set.of(), groupsOf(user));
    }

    private Set<GroupName> groupsOf(LoginName user) {
        return node.accounts().groups().recorded(node.accounts().find(user));
    }

    /** As at a login by LDAP or by a token. Returns the user's groups. */
    @CanIgnoreReturnValue
    private Set<GroupName> named(LoginName user, GroupName... groups) {
        node.accounts().sourceGroups().take(node.accounts().names().entry(user), Set.of(groups));
        return groupsOf(user);
    }

    @ParameterizedTest
    @ValueSource(strings = {"removed", "disabled", "deleted"})
    void aNewTeamNeedsTheOption(String end) {
        run(new AddToGroup(TEAM, bob));
        switch (end) {
            case "removed" -> run(new RemoveFromGroup(TEAM, bob));
            case "disabled" -> node.accounts().setDisabled(bob, true);
            default -> node.accounts().deletion().delete(bob);
        }

        assertRefused(eve);

        run(new AddToGroup(TEAM, eve, true));
        run(new AddToGroup(TEAM, node.add("cy")));
        assertEquals(Set.of(TEAM), groupsOf(eve));
    }

    @Test
    void aShareWaitsOnlySoLongForTheFirstUser() {
        clock.advance(GroupTimes.AWAITS_FIRST);

        assertRefused(eve);
        assertEquals(Set.of(GroupName.UNKNOWN), named(eve, TEAM));
    }

    @Test
    void theLastUserCanReturn() {
        run(new AddToGroup(TEAM, bob));
        run(new RemoveFromGroup(TEAM, bob));
        clock.advance(Duration.ofDays(60));

        run(new AddToGroup(TEAM, bob));
        assertEquals(Set.of(), named(bob));
        clock.advance(Duration.ofDays(60));

        assertEquals(Set.of(TEAM), named(bob, TEAM));
    }

    @Test
    void aSourceCanReplaceTheLastUser() {
        named(bob, TEAM);
        named(bob);
        clock.advance(GroupTimes.AWAITS_NEXT.minusMinutes(1));

        assertEquals(Set.of(TEAM), named(eve, TEAM));
    }

    @Test
    void aSourceGivesAForgottenGroupToNobodyUntilThatIsConfirmed() {
        var other = new GroupName("other");
        named(bob, TEAM);
        named(bob);
        clock.advance(GroupTimes.AWAITS_NEXT);

        assertEquals(Set.of(other, GroupName.UNKNOWN), named(eve, TEAM, other));
        assertEquals(Set.of(other, GroupName.UNKNOWN), named(eve, TEAM, other));

        run(new AddToGroup(TEAM, eve, true));
        assertEquals(Set.of(other, TEAM), named(eve, TEAM, other));
    }

    @Test
    void aDeletedGroupAdmitsEverybody() {
        clock.advance(GroupTimes.AWAITS_FIRST);
        run(new DeleteGroup(TEAM));

        assertEquals(Set.of(TEAM), named(eve, TEAM));
    }
}
