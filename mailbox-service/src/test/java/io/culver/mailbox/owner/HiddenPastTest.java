package io.culver.mailbox.owner;

import static io.culver.mailbox.owner.OwnerRig.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Twins make the same steps. One is under legal hold, and shows the same as the other. */
class HiddenPastTest {
    private static final MailboxName BOX = new MailboxName("a");

    private final ManualClock clock = new ManualClock();
    private final OwnerRig free = rig();
    private final OwnerRig held = rig();

    private OwnerRig rig() {
        OwnerRig rig = new OwnerRig(7).with(clock).bounded(new LogBounds(512, 2, 0));
        rig.create(rig.owner(), BOX.value());
        return rig;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    @Tag("slow")
    void nothingRevealsTheHold(int seed) {
        var random = new Random(seed);
        held.hold();
        for (int i = 0; i < 50; i++) {
            clock.advance(Duration.ofHours(1 + random.nextInt(random.nextBoolean() ? 12 : 200)));
            List.of(free, held).forEach(step(random, i));
            assertEquals(shown(free), shown(held), "step " + i);
        }
        assertTrue(free.retained().lost().isAfter(ModSeq.ZERO));
        assertEquals(ModSeq.ZERO, held.retained().swept());
        List<EmailId> all = new ArrayList<>();
        held.owner()
                .replayAll((_, _, entry) -> {
                    entry.change().contents().forEach(it -> all.add(it.email()));
                    return true;
                });
        assertEquals(Set.copyOf(all), held.store().messages().get(ACCOUNT, all).found().keySet());
    }

    private Consumer<OwnerRig> step(Random random, int number) {
        Duration period = Duration.ofDays(random.nextInt(20));
        int parent = random.nextInt(number + 1);
        return switch (random.nextInt(14)) {
            case 0 -> rig -> rig.node().retention().setPeriod(ACCOUNT, Optional.of(period));
            case 1 -> rig -> rig.retaining(period);
            case 2 -> HiddenPastTest::dropPast;
            case 3, 4 -> HiddenPastTest::empty;
            case 5, 6, 7 -> rig -> rig.node().retention().sweep(ACCOUNT);
            default -> rig -> reply(rig, number, parent);
        };
    }

    private static void dropPast(OwnerRig rig) {
        rig.node().retention().dropPast(ACCOUNT);
        rig.node().retention().setPeriod(ACCOUNT, Optional.empty());
    }

    private static void empty(OwnerRig rig) {
        rig.owner().execute(rig.newOp(), new Request.DeleteMailbox(BOX));
        rig.create(rig.owner(), BOX.value());
    }

    private void reply(OwnerRig rig, int id, int parent) {
        byte[] message =
                "Message-ID: <%s@a>\r\nIn-Reply-To: <%s@a>\r\n\r\n"
                        .formatted(id, parent)
                        .getBytes(StandardCharsets.US_ASCII);
        AccountOwners node = rig.node();
        var _ = node.owner(ACCOUNT).current(); // only loaded accounts get a checkpoint
        var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
        var appends =
                new AppendMessages(
                        node, rig.store(), notices, clock, rig.random(), Runnable::run, false);
        Upload upload = appends.begin(ACCOUNT, Attempt.first(rig.newOp()), BOX);
        upload.start(new DataSize(message.length), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.wrap(message));
        upload.commit();
        node.close();
    }

    private Map<String, Object> shown(OwnerRig rig) {
        AccountOwners node = rig.node();
        AccountOwner owner = node.owner(ACCOUNT);
        AccountState now = owner.current();
        var half = new ModSeq(now.seq().value() / 2 + 1);
        Verification verified = node.verify(ACCOUNT);
        assertEquals(List.of(), verified.differences());

        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("history", visited(it -> owner.replay(Optional.empty(), it)));
        shown.put("events", visited(it -> node.follow(ACCOUNT, ModSeq.ZERO, Optional.empty(), it)));
        shown.put("JMAP state", owner.states().replay(half).isPresent());
        shown.put("oldest state", orRefusal(() -> owner.at(owner.kept().since())));
        shown.put("oldest pack", orRefusal(() -> node.shipped(ACCOUNT).at(owner.kept().since())));
        shown.put("last loss", node.losses().last(ACCOUNT));
        shown.put("indexed", node.losses().kept(ACCOUNT).emails().toString());
        shown.put("verified", verified.entries());
        shown.put("QRESYNC", rig.log().head(ACCOUNT).orElseThrow().floor());
        shown.put("threads", NewMessage.all(now.mailbox(BOX).orElseThrow().messages().all()));
        return shown;
    }

    private static List<ModSeq> visited(Consumer<PastVisitor> replay) {
        List<ModSeq> all = new ArrayList<>();
        replay.accept((_, seq, _) -> all.add(seq));
        return all;
    }

    private static String orRefusal(Supplier<AccountState> read) {
        try {
            return read.get().seq().toString();
        } catch (MailException refusal) {
            return refusal.toString();
        }
    }

    @Test
    void aReplyDoesNotFindTheThreadOfHiddenMail() {
        held.hold();
        for (OwnerRig rig : List.of(free, held)) {
            reply(rig, 2, 1);
            empty(rig);
        }
        clock.advance(Duration.ofDays(15));
        for (OwnerRig rig : List.of(free, held)) {
            assertTrue(rig.node().retention().sweep(ACCOUNT));
            assertFalse(rig.node().retention().sweep(ACCOUNT));
            reply(rig, 3, 2);
        }
        assertEquals(shown(free), shown(held));
    }

    @Test
    void readsNoArchiveThatOnlyTheHoldKeeps() {
        held.hold();
        for (int day = 0; day < 30; day++) {
            clock.advance(Duration.ofDays(1));
            reply(held, day, 0);
        }
        held.store()
                .snapshots()
                .delete(ACCOUNT, List.of(held.retained().archives().getFirst().id()));

        assertFalse(visited(it -> held.owner().replay(Optional.empty(), it)).isEmpty());
        assertFalse(
                visited(it -> held.node().follow(ACCOUNT, ModSeq.ZERO, Optional.empty(), it))
                        .isEmpty());
    }

    @Test
    void anOrderedErasureFollowsTheReleaseDespiteALongerRetention() {
        List<EmailId> email = List.of(new EmailId(1));
        held.retaining(Duration.ofDays(365)).hold();
        reply(held, 2, 1);
        empty(held);
        dropPast(held);
        clock.advance(Duration.ofDays(30));
        reply(held, 3, 1);
        assertFalse(held.store().messages().get(ACCOUNT, email).found().isEmpty());

        held.release();
        assertTrue(held.node().retention().sweep(ACCOUNT));
        assertEquals(Map.of(), held.store().messages().get(ACCOUNT, email).found());
        assertEquals(List.of(), held.node().verify(ACCOUNT).differences());
    }
}
