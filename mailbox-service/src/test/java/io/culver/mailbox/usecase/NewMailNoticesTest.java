package io.culver.mailbox.usecase;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** When the search service is notified of new mail. */
class NewMailNoticesTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));

    private final List<Notice> sent = new ArrayList<>();
    private final NewMailNotices notices =
            new NewMailNotices(
                    (account, seq) -> sent.add(new Notice(account, seq.value())), Runnable::run);

    private record Notice(AccountId account, long seq) {}

    @Test
    void countsTheMessagesOfEachAccount() {
        int together = MailboxLimits.INDEXED_TOGETHER;
        for (int i = 1; i <= 2 * together; i++) {
            notices.added(ANNE, 1, new ModSeq(i));
            notices.added(BOB, 1, new ModSeq(1000 + i / 2));
            if (i == together - 1) {
                assertEquals(List.of(), sent);
            }
        }
        assertEquals(
                List.of(
                        new Notice(ANNE, together),
                        new Notice(BOB, 1000 + together / 2),
                        new Notice(ANNE, 2L * together),
                        new Notice(BOB, 1000 + together)),
                sent);
    }

    /** Each notification makes the search service read the account, which loads it. */
    @Test
    void notifiesAsSeldomWithMoreAccountsThanItCounts() {
        for (int i = 0; i <= MailboxLimits.UNANNOUNCED_ACCOUNTS; i++) {
            notices.added(new AccountId(new UUID(1, i)), 1, new ModSeq(1));
        }
        for (int i = 1; i <= 3 * MailboxLimits.INDEXED_TOGETHER; i++) {
            notices.added(ANNE, 1, new ModSeq(i));
        }
        assertEquals(List.of(ANNE, ANNE, ANNE), sent.stream().map(Notice::account).toList());
    }

    @Test
    void announcesManyMessagesOfOneChange() {
        notices.added(ANNE, 5_000, new ModSeq(7));
        notices.added(ANNE, 1, new ModSeq(8));
        assertEquals(List.of(new Notice(ANNE, 7)), sent);
    }
}
