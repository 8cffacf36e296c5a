package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.limits.IntentLimits;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.Hook;
import io.culver.runtime.WritePermit;
import io.culver.transfer.grpc.PackedAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Attempts to pack or add one account that overlap. */
@Tag("slow")
class RepeatedArrivalTest extends ExpiredMailFixture {
    private static final Hook AWAY =
            (_, _, _) -> {
                throw new MailException(MailError.UNAVAILABLE, "away");
            };

    /** Meanwhile the slow node cannot renew its claim. */
    private volatile boolean isOvertaken;

    private void overtake(TaskNode quick, byte[] pack, boolean replaces) {
        isOvertaken = true;
        clock.advance(IntentLimits.ABANDONED);
        WritePermit.NONE.run(() -> assertEquals(1, unpack(quick, OPERATOR, pack, replaces)));
        isOvertaken = false;
    }

    @Test
    void aCheckThatAnotherNodeOvertakesDeletesNothing() throws IOException {
        Store shared = MemoryStore.open();
        TaskNode quick = nodeOn(shared);
        assertEquals(0, unpack(quick, OPERATOR, pack(OPERATOR), false));
        quick.accounts().deletion().delete(NAME);
        add("later", 10);
        home.service.mail().lives().begin(ada, Optional.empty()); // writes a checkpoint
        byte[] pack = pack(OPERATOR);
        var isDue = new AtomicBoolean(true);
        Hook overtaking =
                (name, _, call) -> {
                    if (name.equals("SnapshotStore.put") && isDue.getAndSet(false)) {
                        overtake(quick, pack, true);
                    }
                    return call.get();
                };
        TaskNode slow = nodeOn(Hook.before(shared, () -> isOvertaken ? AWAY : overtaking));

        refuses(MailError.UNAVAILABLE, () -> unpack(slow, OPERATOR, pack, true));

        assertEquals(List.of(), owners(quick).verify(ada).differences());
    }

    @Test
    void norDoesAnAttemptThatFailsAfterAnotherHasSucceeded() throws IOException {
        Store shared = MemoryStore.open();
        TaskNode quick = nodeOn(shared);
        EmailId email = add("present", 10);
        byte[] pack = pack(OPERATOR);
        Hook overtaking =
                (name, _, call) -> {
                    if (name.equals("MessageStore.put")) {
                        overtake(quick, pack, false);
                        throw new MailException(MailError.LIMIT, "no room");
                    }
                    return call.get();
                };
        TaskNode slow = nodeOn(Hook.before(shared, () -> isOvertaken ? AWAY : overtaking));

        refuses(MailError.LIMIT, () -> unpack(slow, OPERATOR, pack, false));

        assertTrue(has(quick, email));
        assertEquals(List.of(), owners(quick).verify(ada).differences());
    }

    private TaskNode nodeOn(Store shared) throws IOException {
        nodes.add(new TaskNode(shared, clock, folder.resolve("other" + nodes.size())));
        return nodes.getLast();
    }

    @Test
    void twoPacksDoNotMixInOneFile() throws IOException {
        Path file = folder.resolve("ada.culver");
        Files.writeString(folder.resolve("ada.culver.part"), "left by a kill");
        PackedAccount.writeFile(
                file,
                out -> {
                    out.write('a');
                    assertThrows(
                            MailException.class,
                            () -> PackedAccount.writeFile(file, it -> it.write('x')));
                    out.write('b');
                });
        assertEquals("ab", Files.readString(file));
    }

    @Test
    void anAccountThatIsHereUnderAnotherNameIsFoundWithoutAScan() throws IOException {
        Store shared = MemoryStore.open();
        TaskNode first = nodeOn(shared);
        byte[] pack = pack(OPERATOR);
        assertEquals(0, unpack(first, OPERATOR, pack, false));
        first.accounts().names().rename(NAME, new LoginName("renamed@example.org"), false);
        Hook lostRange =
                (name, _, call) -> {
                    if (name.equals("AccountDirectory.forEach")) {
                        throw new MailException(MailError.UNAVAILABLE, "a range has no quorum");
                    }
                    return call.get();
                };
        TaskNode second = nodeOn(Hook.before(shared, () -> lostRange));

        refuses(MailError.ALREADY_EXISTS, () -> unpack(second, OPERATOR, pack, false));
    }
}
