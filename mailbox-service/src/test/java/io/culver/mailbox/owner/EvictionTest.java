package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.watch.Notice;
import io.culver.mailbox.watch.Watch;
import io.culver.mailbox.watch.Watches;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.testkit.Eventually;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that serves more accounts than its heap has room for. */
class EvictionTest {
    private static final int MESSAGES = 10_000;
    private static final int BATCH = 1_000;
    private static final int ACCOUNTS = 20;

    /** Room for two accounts. */
    private static final DataSize HEAP = DataSize.ofMebibytes(2);

    private final OwnerRig rig = new OwnerRig(1);

    @Test
    @Tag("slow")
    void dropsAccountsThatWereLoadedForOneCommand() {
        List<AccountId> accounts = storedAccounts(ACCOUNTS);
        AccountOwners node = rig.node(HEAP);
        List<WeakReference<AccountOwner>> owners = new ArrayList<>();
        for (AccountId account : accounts) {
            AccountOwner owner = node.owner(account);
            var _ = owner.cached();
            rig.append(owner, "a", 1);
            owners.add(new WeakReference<>(owner));
        }

        awaitAtMost(2, owners);
        assertTrue(rig.meters().counter("culver_owner_evictions_total").count() >= ACCOUNTS - 2);
        accounts.forEach(it -> assertEquals(MESSAGES + 1, node.owner(it).current().messageCount()));
    }

    @Test
    void dropsAccountsThatHaveGrownSinceTheyWereLoaded() {
        AccountOwners node = rig.node(HEAP);
        List<WeakReference<AccountOwner>> owners = new ArrayList<>();
        for (int i = 0; i < ACCOUNTS; i++) {
            AccountOwner owner = node.owner(newAccount(i));
            fill(owner, 2 * BATCH); // too few for a checkpoint
            owners.add(new WeakReference<>(owner));
        }

        awaitAtMost(ACCOUNTS / 2, owners);
        assertEquals(2 * BATCH, node.owner(id(0)).current().messageCount());
    }

    @Test
    void keepsAnAccountThatExceedsTheBoundAlone() {
        AccountId account = storedAccounts(1).getFirst();
        AccountOwners node = rig.node(new DataSize(HEAP.octets() / 10));
        long before = loads();
        for (int i = 0; i < 100; i++) {
            var _ = node.owner(account).cached();
            rig.append(node.owner(account), "a", 1);
        }
        assertEquals(before + 1, loads());
    }

    @Test
    void keepsAnAccountThatExceedsTheBoundAloneWhileSmallOnesAreUsed() {
        AccountId large = storedAccounts(1).getFirst();
        AccountOwners node = rig.node(new DataSize(HEAP.octets() / 10));
        long before = loads();
        for (int i = 0; i < 100; i++) {
            var _ = node.owner(large).cached();
            rig.append(node.owner(large), "a", 1);
            rig.create(node.owner(newAccount(1 + i)), "a");
        }
        assertEquals(before + 1 + 100, loads());
    }

    @Test
    void loadsAnAccountOnceForADeliveryAlthoughOthersWereUsedMoreOften() {
        List<AccountId> accounts = storedAccounts(10);
        AccountOwners node = rig.node(new DataSize(2 * HEAP.octets()));
        for (int i = 0; i < 100; i++) {
            accounts.subList(0, 4).forEach(it -> node.owner(it).current());
        }

        long before = loads();
        for (int i = 4; i < accounts.size(); i += 2) {
            List<AccountId> concurrent = accounts.subList(i, i + 2);
            concurrent.forEach(it -> node.owner(it).cached()); // for the filter
            concurrent.forEach(it -> node.owner(it).newEmailIds(1));
            concurrent.forEach(it -> rig.append(node.owner(it), "a", 1));
        }
        assertEquals(accounts.size() - 4, loads() - before);
    }

    @Test
    void forgetsAtACheckpointWhatWasRecentInDeletedMailboxes() {
        AccountOwners node = rig.node();
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        MailboxState kept = selected(owner, "kept");
        MailboxState deleted = selected(owner, "deleted");
        owner.execute(rig.newOp(), new Request.DeleteMailbox(deleted.name()));
        node.close();

        assertEquals(new Uid(2), owner.recentFrom(kept.id()));
        assertEquals(new Uid(1), owner.recentFrom(deleted.id()));
    }

    private MailboxState selected(AccountOwner owner, String name) {
        rig.create(owner, name);
        rig.append(owner, name, 1);
        MailboxState mailbox = owner.cached().requireMailbox(new MailboxName(name));
        var _ = owner.claimRecent(mailbox);
        return mailbox;
    }

    @Test
    void checksOfWatchedAccountsLoadOnlyThoseThatHaveChanged() {
        List<AccountId> accounts = storedAccounts(3);
        var watches = new Watches(rig.node(HEAP), Runnable::run, new SimpleMeterRegistry());
        try (Watch watch = watches.begin("imap")) {
            long before = loads();
            accounts.forEach(it -> watch.subscribe(it, seq(it)));
            passAMinute(watches);
            assertEquals(before, loads());

            AccountId changed = accounts.get(1);
            rig.append(rig.node().owner(changed), "a", 1);
            before = loads();
            passAMinute(watches);
            passAMinute(watches);
            assertEquals(before + 1, loads());
            var notice = (Notice.Changed) watch.next().orElseThrow();
            assertEquals(changed, notice.account());
            assertEquals(seq(changed), notice.seq());
        }
    }

    private static void passAMinute(Watches watches) {
        for (int second = 0; second < 60; second++) {
            watches.tick();
        }
    }

    /** Counts the accounts that the heap really has, not those that the node believes it has. */
    private static void awaitAtMost(int count, List<WeakReference<AccountOwner>> owners) {
        Eventually.eventually(() -> {
            System.gc();
            return owners.stream().filter(it -> it.get() != null).count() <= count;
        });
    }

    private List<AccountId> storedAccounts(int count) {
        List<AccountId> accounts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            try (AccountOwners node = rig.node()) {
                accounts.add(newAccount(i));
                fill(node.owner(id(i)), MESSAGES);
            }
        }
        return accounts;
    }

    private static AccountId id(int number) {
        return new AccountId(new UUID(2, number));
    }

    private AccountId newAccount(int number) {
        rig.log().create(id(number), Head.EMPTY);
        return id(number);
    }

    private void fill(AccountOwner owner, int messages) {
        rig.create(owner, "a");
        for (int i = 0; i < messages; i += BATCH) {
            rig.append(owner, "a", BATCH);
        }
    }

    private ModSeq seq(AccountId account) {
        return rig.log().head(account).orElseThrow().seq();
    }

    private long loads() {
        return rig.meters().timer("culver_owner_load_seconds").count();
    }
}
