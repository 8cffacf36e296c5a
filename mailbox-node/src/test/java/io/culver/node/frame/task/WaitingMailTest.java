package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.Recipients;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.ResyncAccount;
import io.culver.node.admin.recipient.ListWaiting;
import io.culver.node.admin.recipient.StartWaiting;
import io.culver.node.admin.recipient.StopWaiting;
import io.culver.testkit.WrongClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mail for unknown addresses waits while accounts may be missing. */
class WaitingMailTest extends TaskFixture {
    private static final String BOB = "bob@a.example";

    private TaskNode node;

    @BeforeEach
    void start() throws IOException {
        node = node("one");
    }

    private static boolean waits(TaskNode at, String address) {
        Recipients recipients = at.service.accounts().recipients();
        var name = new LoginName(address);
        try {
            recipients.requireCertain(name, recipients.find(name));
            return false;
        } catch (MailException refusal) {
            assertTrue(refusal.has(Cause.DOUBTFUL_RECIPIENT), refusal::getMessage);
            return true;
        }
    }

    private static List<String> listed(TaskNode at) {
        return at.run(OPERATOR, new ListWaiting()).addresses().stream()
                .map(it -> it.address() + " " + it.attempts())
                .toList();
    }

    private double gauge(String reason) {
        node.run(OPERATOR, new ListWaiting());
        return node.service
                .node()
                .meters()
                .get("culver_unknown_recipients_wait")
                .tag("reason", reason)
                .gauge()
                .value();
    }

    @Test
    void whileTheStoreHasNoAccount() {
        assertTrue(waits(node, BOB));
        assertEquals(1, node.run(OPERATOR, new StopWaiting()).reasons().size());
        assertEquals(1, gauge("no_account"));

        node.user(ADA);
        assertFalse(waits(node, BOB));
        assertEquals(0, gauge("no_account"));

        node.run(OPERATOR, new DeleteAccount(new LoginName(ADA), false));
        assertTrue(waits(node, BOB));
        assertFalse(waits(node, "ada+x@a.example"), "Culver knows that it is deleted");
        assertFalse(waits(node, "@a.example"), "Postfix asks for that next");
    }

    @Test
    void alsoAtANodeThatHasSeenAccountsBefore() throws IOException {
        node.user(ADA);
        assertFalse(waits(node, BOB));

        node("other").run(OPERATOR, new DeleteAccount(new LoginName(ADA), false));
        clock.advance(Duration.ofSeconds(1));

        assertTrue(waits(node, BOB));
    }

    @Test
    void forAWeekAndForACatchAllThreeDays() {
        node.user(ADA);
        node.accounts().names().addAlias(new LoginName(ADA), new LoginName("@all.example"));
        node.run(OPERATOR, new ResyncAccount(Optional.empty(), true));

        clock.advance(Duration.ofDays(3).minusMinutes(1));
        assertTrue(waits(node, "any@all.example"));
        assertFalse(waits(node, ADA));
        clock.advance(Duration.ofMinutes(1));
        assertFalse(waits(node, "any@all.example"));

        clock.advance(Duration.ofDays(4).minusMinutes(1));
        assertTrue(waits(node, BOB));
        assertEquals(1, gauge("restore"));
        clock.advance(Duration.ofMinutes(1));
        assertFalse(waits(node, BOB));
        assertEquals(0, gauge("restore"));
    }

    @ParameterizedTest
    @ValueSource(ints = {365, 8, -365})
    void aJumpOfTheClockNeitherShortensNorProlongsTheWeek(int days) throws IOException {
        var machine = new WrongClock(clock);
        stop(node);
        node = new TaskNode(store, machine.ofNewProcess(), folder.resolve("wrong"));
        nodes.add(node);
        node.user(ADA);
        node.service.heartbeat().renew();
        node.run(OPERATOR, new StartWaiting());

        machine.setAhead(Duration.ofDays(days));
        runDays(6);
        assertTrue(waits(node, BOB));

        runDays(2);
        assertFalse(waits(node, BOB));
    }

    private void runDays(int days) {
        for (int i = 0; i < days; i++) {
            clock.advance(Duration.ofDays(1));
            node.service.heartbeat().renew();
        }
    }

    @Test
    void forADeletedAccountThatMayHaveComeBackAfterTheBackup() {
        node.user(ADA);
        node.user(BOB);
        node.run(OPERATOR, new DeleteAccount(new LoginName(BOB), false));
        assertFalse(waits(node, BOB));

        node.run(OPERATOR, new StartWaiting());
        assertTrue(waits(node, BOB));
        assertEquals(List.of(BOB + " 1"), listed(node));
    }

    @Test
    void allNodesShareTheListAndTheEnd() throws IOException {
        TaskNode other = node("other");
        node.user(ADA);
        node.run(OPERATOR, new StartWaiting());

        assertTrue(
                waits(node, BOB)
                        && waits(other, "bob+x@a.example")
                        && waits(other, "cy@a.example"));
        listed(other); // as its round would, this writes what it has counted
        assertEquals(List.of(BOB + " 2", "cy@a.example 1"), listed(node));
        node.user(BOB);
        assertEquals(List.of("cy@a.example 1"), listed(node));

        node.run(OPERATOR, new StopWaiting());
        clock.advance(Duration.ofSeconds(1));
        assertFalse(waits(other, "cy@a.example"));
        assertEquals(List.of(), listed(other));
    }

    @Test
    void inventedAddressesNeitherGrowTheListNorHideRealOnes() {
        node.user(ADA);
        node.run(OPERATOR, new StartWaiting());
        assertTrue(waits(node, BOB) && waits(node, "bob+x@a.example"));
        clock.advance(Duration.ofMinutes(1));
        for (int i = 0; i < 3000; i++) {
            assertTrue(waits(node, "spam" + i + "@a.example"));
        }
        clock.advance(Duration.ofMinutes(1));
        assertTrue(waits(node, "zoe@a.example"));

        List<String> listed = listed(node);
        assertEquals(2048, listed.size());
        assertEquals(BOB + " 2", listed.getFirst());
        assertTrue(listed.contains("zoe@a.example 1"));
        assertFalse(node.run(OPERATOR, new ListWaiting()).complete());
    }
}
