package io.culver.mailbox.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void announcesAboutEveryHundredthMessageOfEachAccount() {
        for (int i = 1; i <= 250; i++) {
            notices.added(ANNE, List.of(new EmailId(i)), new ModSeq(i));
            notices.added(BOB, List.of(new EmailId(120 + i)), new ModSeq(1000 + i));
        }

        assertEquals(
                List.of(
                        new Notice(BOB, 1081),
                        new Notice(ANNE, 100),
                        new Notice(BOB, 1182),
                        new Notice(ANNE, 201)),
                sent);
    }

    @Test
    void announcesManyMessagesOfOneChange() {
        notices.added(
                ANNE,
                LongStream.range(0, MailboxLimits.INDEXED_TOGETHER)
                        .mapToObj(it -> new EmailId(2 * it + 1))
                        .toList(),
                new ModSeq(7));
        notices.added(ANNE, List.of(new EmailId(203)), new ModSeq(8));

        assertEquals(List.of(new Notice(ANNE, 7)), sent);
    }

    /** Each notification makes the search service load the account. */
    @Test
    void announcesNoSingleMessageHoweverManyAccountsGetOne() {
        for (int i = 0; i < 200_000; i++) {
            notices.added(new AccountId(new UUID(1, i)), List.of(new EmailId(1)), new ModSeq(2));
        }

        assertEquals(List.of(), sent);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void announcesAsOftenIfIdsAreSkippedRegularly(int step) {
        for (int i = 0; i < 303; i++) {
            notices.added(ANNE, List.of(new EmailId(1 + (long) step * i)), new ModSeq(1 + i));
        }

        assertEquals(3, sent.size());
    }
}
