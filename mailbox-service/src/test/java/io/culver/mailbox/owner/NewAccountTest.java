package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.DataSize;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.testkit.Eventually;
import io.culver.testkit.ManualClock;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The mail of accounts that are added. */
class NewAccountTest {
    private static final LoginName ADA = new LoginName("ada@example.org");

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(32).with(clock);
    private final AccountOwners node = rig.node();
    private final AccountStore store = rig.store().accounts();
    private final Passwords passwords =
            new Passwords(
                    clock,
                    new Random(6),
                    DataSize.ofKibibytes(8),
                    1,
                    Passwords.REMEMBERED,
                    rig.meters());
    private final Accounts accounts =
            new Accounts(store, rig.mail(node), passwords, clock, new Random(7));

    @AfterEach
    void close() {
        passwords.close();
    }

    @Test
    void hasTheUsualMailboxes() {
        AccountId ada = accounts.findOrAdd(ADA).account();
        assertEquals(6, node.owner(ada).current().mailboxes().size());
    }

    @Test
    void hasItsQuotaSettingsInLogAndCheckpointAlsoWhenItIsClosed() {
        AccountId ada = accounts.findOrAdd(ADA).account();
        Map<QuotaResource, QuotaSetting> settings =
                Map.of(QuotaResource.STORAGE, new QuotaSetting.AtMost(7));
        node.owner(ada).execute(rig.newOp(), new Request.SetQuota(settings));
        assertEquals(settings, rig.mail(node).quotaSettings(ada));
        for (int i = 0; i < CheckpointLimits.TAIL_ENTRIES; i++) {
            rig.create(node.owner(ada), "mailbox " + i);
        }
        Eventually.eventually(() -> rig.log().head(ada).orElseThrow().checkpoint().isPresent());
        node.statuses().close(ada);
        assertEquals(settings, rig.mail(node).quotaSettings(ada));
    }

    /** Earlier versions accepted such names. */
    @Test
    void cannotShareBelowANameThatNoMailboxCanHave() {
        var name = new LoginName("../\u202Ex");
        DirectoryEntry entry = accounts.findOrAdd(ADA);
        var _ = store.directory().replace(entry, entry.with(name, Set.of()));
        var identifiers = new AclIdentifiers(store, Runnable::run);
        AccountState state = node.owner(entry.account()).current();
        var refusal =
                assertThrows(
                        MailException.class,
                        () ->
                                identifiers.record(
                                        new AclIdentifier.Anyone(), entry.account(), name, state));
        assertEquals(MailError.CANNOT, refusal.error());
    }
}
