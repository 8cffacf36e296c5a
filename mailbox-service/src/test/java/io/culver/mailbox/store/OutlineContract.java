package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.limits.MemoryLimits;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.testkit.Eventually;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What {@link AccountLog} promises about outlines. */
public abstract class OutlineContract {
    private static final Octets ONE = Octets.wrap(new byte[] {1});
    private static final Octets LARGEST = Octets.wrap(new byte[MemoryLimits.OUTLINE_OCTETS]);

    private final AccountId account = new AccountId(UUID.randomUUID());

    /** The log under test, which may contain accounts of other tests. */
    protected abstract AccountLog log();

    @Test
    void aCommitReplacesTheOutlineOnlyIfItHasOneAndIsAppended() {
        log().create(account, Head.EMPTY);
        assertEquals(
                Optional.of(new OutlinedHead(Head.EMPTY, Optional.empty())),
                log().outlinedHead(account));
        Head first = append(Head.EMPTY, Optional.of(LARGEST));
        Head second = append(first, Optional.empty());
        append(first, Optional.of(ONE));

        assertEquals(
                Optional.of(new OutlinedHead(second, Optional.of(LARGEST))),
                log().outlinedHead(account));
        assertEquals(2, log().entries(account, ModSeq.ZERO, 10).size());
    }

    @Test
    void storesAnOutlineOnlyAtTheHeadOfAnOpenLog() {
        log().create(account, Head.EMPTY);
        Head first = append(Head.EMPTY, Optional.empty());
        Head second = append(first, Optional.empty());

        log().putOutline(account, second, ONE);
        log().putOutline(account, first, LARGEST);
        AccountLog.freeze(log(), account);
        log().putOutline(account, second, LARGEST);

        assertEquals(Optional.of(ONE), log().outlinedHead(account).orElseThrow().outline());
    }

    @Test
    void deletesTheOutlineWithTheLog() {
        log().create(account, Head.EMPTY);
        Head head = append(Head.EMPTY, Optional.of(ONE));
        AccountLog.close(log(), account);
        log().delete(account);

        log().putOutline(account, head, ONE);

        assertEquals(Optional.empty(), log().outlinedHead(account));
        log().create(account, Head.EMPTY);
        assertEquals(Optional.empty(), log().outlinedHead(account).orElseThrow().outline());
    }

    /** Repeats the commit while its outcome is unknown. */
    private Head append(Head expected, Optional<Octets> outline) {
        var commit =
                new Commit(
                        new CommitId(UUID.randomUUID()),
                        List.of(ONE),
                        new EntryHash(UUID.randomUUID()),
                        outline);
        Eventually.eventually(
                () -> !(log().append(account, expected, commit) instanceof AppendOutcome.Unknown));
        return expected.after(commit);
    }
}
