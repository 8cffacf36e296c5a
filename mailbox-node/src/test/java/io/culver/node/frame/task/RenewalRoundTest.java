package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.feature.backup.BackupTopic;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.feature.backup.RestoreMarks;
import io.culver.node.feature.backup.StoreStart;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.walk.WalkTopic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RenewalRoundTest extends TaskFixture {
    @Test
    void aRoundRenewsUnusedAndDeletedAccountsAndEndsTheRestore() throws IOException {
        TaskNode node = node("a");
        List<AccountId> all =
                Stream.of("ada", "bob").map(it -> node.user(it).account().orElseThrow()).toList();
        node.run(OPERATOR, new DeleteAccount(new LoginName("bob"), false));
        assertTrue(
                new Table<>(
                                store.accounts().registry(),
                                CoreSections.STORE.at(),
                                RestoreMarks.Restore.class)
                        .add("restore", new RestoreMarks.Restore("1", clock.instant())));
        var start = new StoreStart(store, node.service.threads(), clock, new Random(1));
        Optional<Renewals> renewals = start.run();
        all.forEach(it -> assertFalse(isRenewed(it)));
        Round round =
                BackupTopic.of(
                                node.service,
                                Optional.empty(),
                                renewals,
                                WalkTopic.of(node.service, Optional.empty()).accounts())
                        .rounds()
                        .getFirst();

        node.service.node().rounds().start(round.firstAfter(Duration.ZERO));

        eventually(() -> store.accounts().registry().find("store", "restore").isEmpty());
        all.forEach(it -> assertTrue(isRenewed(it)));
        assertEquals(Optional.empty(), start.run());
    }

    private boolean isRenewed(AccountId account) {
        return store.accountLog().head(account).orElseThrow().seq().value() > LifeLimits.NUMBERS;
    }
}
