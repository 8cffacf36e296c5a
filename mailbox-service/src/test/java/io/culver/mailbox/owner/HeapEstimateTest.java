package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.testkit.Eventually;
import io.culver.testkit.LiveHeap;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import javax.management.JMException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the estimated size of accounts with the heap that dropping them frees. */
@Isolated("measures the heap")
@Tag("slow")
class HeapEstimateTest {
    /** A higher estimate wastes most of the share. */
    private static final int HIGHEST_FACTOR = 4;

    /** Threads that other tests have left may free or allocate objects during a measurement. */
    private static final int ATTEMPTS = 3;

    private static final Flags SEEN = Flags.of(Flag.SEEN);

    private final OwnerRig rig = new OwnerRig(1);

    /** Each has enough accounts for a few MiB, far more than other threads allocate meanwhile. */
    enum Shape {
        EMPTY(1_000, (rig, owner) -> rig.create(owner, "a")),
        MANY_MESSAGES(1, (rig, owner) -> fill(rig, owner, 50_000)),
        MANY_MAILBOXES(1, HeapEstimateTest::createMailboxes),
        LONG_SUBSCRIPTIONS(1, HeapEstimateTest::subscribe),
        KEYWORDS(1, HeapEstimateTest::setKeywords),
        LONG_HISTORY(2, HeapEstimateTest::deliverAndRead),
        SCATTERED_CHANGES(1, HeapEstimateTest::markEveryOther);

        private final int accounts;

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final BiConsumer<OwnerRig, AccountOwner> growth;

        Shape(int accounts, BiConsumer<OwnerRig, AccountOwner> growth) {
            this.accounts = accounts;
            this.growth = growth;
        }
    }

    @ParameterizedTest
    @EnumSource
    void coversAnAccountThatHasGrownAndOneThatWasJustLoaded(Shape shape) throws JMException {
        for (int attempt = 1; ; attempt++) {
            try {
                assertCovered(shape, attempt);
                return;
            } catch (AssertionError e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void assertCovered(Shape shape, int attempt) throws JMException {
        List<AccountId> accounts =
                IntStream.range(0, shape.accounts)
                        .mapToObj(it -> new AccountId(new UUID(1 + attempt, it)))
                        .toList();
        accounts.forEach(id -> rig.log().create(id, Head.EMPTY));
        assertCovered("grown", owners(accounts, shape.growth));
        assertCovered("loaded", owners(accounts, (_, owner) -> owner.current()));
    }

    private List<AccountOwner> owners(
            List<AccountId> accounts, BiConsumer<OwnerRig, AccountOwner> use) {
        List<AccountOwner> owners = new ArrayList<>();
        try (AccountOwners node = rig.unmeteredNode(DataSize.ofMebibytes(1024))) {
            accounts.forEach(it -> owners.add(node.owner(it)));
            owners.forEach(it -> use.accept(rig, it));
        }
        return owners;
    }

    private static void assertCovered(String state, List<AccountOwner> owners) throws JMException {
        long estimate = owners.stream().mapToLong(AccountOwner::weight).sum();
        var first = new WeakReference<>(owners.getFirst());
        long with = LiveHeap.octets();
        owners.clear();
        Eventually.eventually(() -> {
            System.gc();
            return first.refersTo(null);
        });
        long real = with - LiveHeap.octets();
        assertTrue(
                estimate >= real && estimate <= HIGHEST_FACTOR * real,
                "%s: estimated %s octets, measured %s".formatted(state, estimate, real));
    }

    private static MailboxId fill(OwnerRig rig, AccountOwner owner, int messages) {
        rig.create(owner, "a");
        for (int i = 0; i < messages; i += 1_000) {
            rig.append(owner, "a", 1_000);
        }
        return owner.cached().requireMailbox(new MailboxName("a")).id();
    }

    private static void createMailboxes(OwnerRig rig, AccountOwner owner) {
        for (int i = 0; i < 2_000; i++) {
            rig.create(owner, "Customer " + i);
            rig.append(owner, "Customer " + i, 1);
        }
    }

    private static void subscribe(OwnerRig rig, AccountOwner owner) {
        for (int i = 0; i < 5_000; i++) {
            var name = new MailboxName("Ω" + "x".repeat(200) + i);
            owner.execute(rig.newOp(), new Request.Subscribe(name));
        }
    }

    /** No two messages of a segment have the same keywords. */
    private static void setKeywords(OwnerRig rig, AccountOwner owner) {
        MailboxId mailbox = fill(rig, owner, 5_000);
        for (int bit = 0; bit < 10; bit++) {
            int mask = 1 << bit;
            var keyword = Flags.of(Flag.of("$Label" + bit));
            store(rig, owner, mailbox, uids(5_000, it -> (it & mask) != 0), add(keyword));
        }
    }

    private static void deliverAndRead(OwnerRig rig, AccountOwner owner) {
        MailboxId mailbox = fill(rig, owner, 0);
        for (int i = 1; i <= 1_500; i++) {
            rig.append(owner, "a", 1);
            store(rig, owner, mailbox, UidSet.of(new Uid(i)), add(SEEN));
        }
    }

    private static void markEveryOther(OwnerRig rig, AccountOwner owner) {
        MailboxId mailbox = fill(rig, owner, 5_000);
        UidSet even = uids(5_000, it -> it % 2 == 0);
        for (int i = 0; i < 40; i++) {
            store(rig, owner, mailbox, even, add(SEEN));
            store(rig, owner, mailbox, even, new FlagChange.Remove(SEEN));
        }
    }

    private static FlagChange add(Flags flags) {
        return new FlagChange.Add(flags);
    }

    private static UidSet uids(int last, IntPredicate isChosen) {
        UidSet.Builder uids = UidSet.builder();
        IntStream.rangeClosed(1, last).filter(isChosen).forEach(it -> uids.add(new Uid(it)));
        return uids.build();
    }

    private static void store(
            OwnerRig rig, AccountOwner owner, MailboxId mailbox, UidSet uids, FlagChange change) {
        owner.execute(rig.newOp(), new Request.StoreFlags(mailbox, uids, change, Optional.empty()));
    }
}
