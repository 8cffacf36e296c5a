package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract of {@link AccountLog#restart}. */
public abstract class RestartContract {
    private static final int ALL = 10;

    private final AccountId account = new AccountId(UUID.randomUUID());

    /** The log under test, which may contain accounts of other tests. */
    protected abstract AccountLog log();

    @BeforeEach
    void create() {
        log().create(account, Head.EMPTY);
    }

    @Test
    void aRestartReplacesAllEntriesAndCanBeRepeated() {
        Head before = appended(Head.EMPTY, commit("one", "two"));
        Commit only = commit("only");
        Head next = Head.restarted(only, checkpoint(5_000), Head.Status.FOLLOWING);

        assertTrue(log().restart(account, before, only, next));
        assertTrue(log().restart(account, before, only, next));

        assertEquals(Optional.of(next), log().head(account));
        assertEquals(
                List.of(new LogEntry(next.seq(), only.id(), only.entries().getFirst())),
                log().entries(account, next.floor(), ALL));
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(
                                MailException.class,
                                () -> log().append(account, next, commit("early")))
                        .error());

        Commit last = commit("last");
        Head open = Head.restarted(last, checkpoint(5_001), Head.Status.OPEN);
        assertTrue(log().restart(account, next, last, open));
        var _ = appended(open, commit("new"));
        assertEquals(
                List.of(5_001L, 5_002L),
                log().entries(account, open.floor(), ALL).stream()
                        .map(it -> it.seq().value())
                        .toList());
    }

    @Test
    void aRestartLosesAgainstAnAppendAndAgainstDeletion() {
        Commit only = commit("only");
        Head next = Head.restarted(only, checkpoint(9), Head.Status.FOLLOWING);
        Head delivered = appended(Head.EMPTY, commit("mail"));

        assertFalse(log().restart(account, Head.EMPTY, only, next));
        assertEquals(Optional.of(delivered), log().head(account));

        AccountLog.close(log(), account);
        assertFalse(log().restart(account, delivered, only, next));
        assertTrue(log().head(account).orElseThrow().isClosed());
    }

    private Head appended(Head expected, Commit commit) {
        return assertInstanceOf(
                        AppendOutcome.Appended.class, log().append(account, expected, commit))
                .head();
    }

    private static Checkpoint checkpoint(long seq) {
        return new Checkpoint(new ModSeq(seq), new ObjectId(UUID.randomUUID()));
    }

    private static Commit commit(String... entries) {
        return new Commit(
                new CommitId(UUID.randomUUID()),
                Stream.of(entries)
                        .map(it -> Octets.wrap(it.getBytes(StandardCharsets.UTF_8)))
                        .toList());
    }
}
