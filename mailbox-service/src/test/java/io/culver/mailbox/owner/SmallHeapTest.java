package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.contents.FetchRows;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.runtime.memory.Heap;
import io.culver.testkit.Eventually;
import io.opentelemetry.api.trace.TracerProvider;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What a node does about accounts, loads and readers for which it has no room. */
class SmallHeapTest {
    private static final AccountId LARGE = OwnerRig.ACCOUNT;
    private static final AccountId SMALL = new AccountId(new UUID(2, 2));
    private static final UidSet ALL = UidSet.of(new Uid(1), new Uid(Uid.MAX));
    private static final MailboxName NAME = new MailboxName("a");

    /** For accounts of up to 4,854 messages. */
    private static final DataSize HEAP = DataSize.ofMebibytes(1);

    private final OwnerRig rig = new OwnerRig(1);
    private final OwnerMetrics metrics =
            new OwnerMetrics(rig.meters(), TracerProvider.noop().get("test"));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusesAnAccountThatIsTooLargeAndServesOthers(boolean hasCheckpoint) {
        AccountOwners roomy = rig.node();
        fill(roomy.owner(LARGE), 8_192);
        if (hasCheckpoint) {
            roomy.close();
        }
        rig.log().create(SMALL, Head.EMPTY);
        AccountOwners node = rig.inProcessWith(HEAP).node(HEAP);

        assertTooLarge(() -> node.owner(LARGE).current());
        assertTooLarge(() -> rig.append(node.owner(LARGE), "a", 1));
        fill(node.owner(SMALL), 2);

        assertEquals(2, count("culver_owner_too_large_total"));
        assertEquals(0, count("culver_owner_damages_total"));
        assertEquals(
                8_192,
                rig.inProcessWith(Heap.ofThisProcess().size()).owner().current().messageCount());
    }

    @Test
    void refusesToMakeAnAccountTooLarge() {
        AccountOwner owner = rig.inProcessWith(HEAP).node(HEAP).owner(LARGE);

        assertTooLarge(() -> fill(owner, 8_192));

        assertEquals(4_096, owner.current().messageCount());
    }

    private static void assertTooLarge(Executable call) {
        MailException refusal = assertThrows(MailException.class, call);
        assertEquals(MailError.LIMIT, refusal.error());
        assertEquals("The account is too large for the server's memory", refusal.getMessage());
    }

    @Test
    void makesRoomBeforeItReadsTheMessages() {
        var residents = new ResidentAccounts(HEAP, Duration.ZERO, Runnable::run, metrics);
        rig.log().create(SMALL, Head.EMPTY);
        AccountOwners node = rig.node();
        fill(node.owner(SMALL), 8_192);
        residents.use(SMALL, node::owner);
        residents.use(LARGE, node::owner);

        Optional<AccountOwner> meanwhile =
                residents.load(
                        LARGE,
                        expect -> {
                            expect.accept(HEAP.octets() / 2);
                            return residents.find(SMALL);
                        });

        assertEquals(Optional.empty(), meanwhile);
    }

    @Test
    void refusesALoadWhoseTurnDoesNotCome() {
        var residents = new ResidentAccounts(HEAP, Duration.ofMillis(1), Runnable::run, metrics);

        assertEquals(MemoryLimits.LOADS_AT_ONCE, loadsAtOnce(residents, 0));
        assertEquals(4, loadsAtOnce(residents, HEAP.octets() / 4));
        assertEquals(1, loadsAtOnce(residents, 2 * HEAP.octets()));
        assertEquals(MemoryLimits.LOADS_AT_ONCE, loadsAtOnce(residents, 1));
        assertEquals(4, count("culver_owner_loads_refused_total"));
    }

    /** Begins loads within each other until one is refused. */
    private static int loadsAtOnce(ResidentAccounts residents, long octets) {
        try {
            return residents.load(
                    LARGE,
                    expect -> {
                        expect.accept(octets);
                        return 1 + loadsAtOnce(residents, octets);
                    });
        } catch (MailException refusal) {
            assertEquals(MailError.UNAVAILABLE, refusal.error());
            return 0;
        }
    }

    @Test
    void aSlowReaderDoesNotKeepAnEvictedAccount() {
        AccountOwners node = rig.node(new DataSize(1));
        MailboxId mailbox = fill(node.owner(LARGE), 4_096);
        var segment =
                new WeakReference<>(
                        node.owner(LARGE)
                                .cached()
                                .requireMailbox(mailbox)
                                .messages()
                                .segments()
                                .getLast());
        List<Long> uids = new ArrayList<>();

        new FetchRows(node)
                .fetch(
                        AccountUse.own(LARGE),
                        mailbox,
                        ALL,
                        ModSeq.ZERO,
                        ModSeq.ZERO,
                        batch -> {
                            var _ = node.owner(SMALL);
                            Eventually.eventually(() -> {
                                System.gc();
                                return segment.refersTo(null);
                            });
                            batch.rows().forEach(it -> uids.add(it.uid().value()));
                        });

        assertEquals(LongStream.rangeClosed(1, 4_096).boxed().toList(), uids);
    }

    @Test
    void remembersOnlySoManyDamagedAccounts() {
        var damaged = new DamagedAccounts(rig.log(), metrics);
        List<AccountId> all =
                LongStream.range(0, MemoryLimits.DAMAGED_ACCOUNTS + 10)
                        .mapToObj(it -> new AccountId(new UUID(3, it)))
                        .toList();
        var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(DamagedAccounts.class);
        logger.setAdditive(false);
        try {
            for (AccountId it : all) {
                rig.log().create(it, Head.EMPTY);
                damaged.note(it, "test", false);
            }
        } finally {
            logger.setAdditive(true);
        }

        assertEquals(MemoryLimits.DAMAGED_ACCOUNTS, all.stream().filter(damaged::contains).count());
        AccountId forgotten =
                all.stream().filter(it -> !damaged.contains(it)).findAny().orElseThrow();
        assertEquals(
                MailError.CORRUPTION,
                assertThrows(
                                MailException.class,
                                () -> rig.create(rig.node().owner(forgotten), "a"))
                        .error());
    }

    /** Doubles one message until there are so many. */
    private MailboxId fill(AccountOwner owner, int messages) {
        rig.create(owner, NAME.value());
        MailboxId mailbox = rig.append(owner, NAME.value(), 1).mailbox();
        for (int there = 1; there < messages; there *= 2) {
            owner.execute(rig.newOp(), new Request.CopyMessages(mailbox, ALL, NAME));
        }
        return mailbox;
    }

    private long count(String counter) {
        return (long) rig.meters().counter(counter).count();
    }
}
