package io.culver.node.feature.hold.evidence;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.feature.past.history.Authors;
import io.culver.node.feature.past.history.PastChange;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All that an account's log retains up to one entry, as far as it can be read. */
final class WholePast {
    private final ShippedLog log;
    private final Instant from;
    private final ModSeq end;
    private final Runnable step;
    private final Authors authors;
    private long first = Long.MAX_VALUE;
    private boolean isDamaged;

    /**
     * Reads this log.
     *
     * @param from the entries before the first one of this time or later are ignored
     * @param end later entries are ignored, so that all replays agree
     * @param step called for each entry
     */
    WholePast(ShippedLog log, Instant from, ModSeq end, Groups groups, Runnable step) {
        this.log = log;
        this.from = from;
        this.end = end;
        this.step = step;
        authors = new Authors(unlessDamaged(log::latest).orElse(AccountState.EMPTY), groups);
    }

    /** Whether anything that was read so far is damaged. */
    boolean isDamaged() {
        return isDamaged;
    }

    /** Passes on all contents by ascending id, at most {@code most} at a time. */
    void traces(int most, Consumer<List<Trace>> out) {
        List<Lives.Emails> skipped = log.skippedEmails();
        for (long after = 0; ; ) {
            var traces = new Traces(after, most, authors);
            replay(traces).ifPresentOrElse(traces::endWith, () -> salvage(traces));
            traces.addUnnamed(skipped);
            List<Trace> some = traces.all();
            out.accept(some);
            if (!traces.hasMore()) {
                return;
            }
            after = some.getLast().email().value();
        }
    }

    private void salvage(Traces traces) {
        unlessDamaged(log::latest).ifPresent(traces::endWith);
        traces.addUnnamed(log.reservedEmails());
        traces.all().forEach(Trace::doubt);
    }

    /** Passes on each change once, oldest first. */
    void history(Consumer<AccountHistory.Line> out) {
        var last = new AtomicLong();
        replay((before, seq, entry) -> {
            if (seq.value() > last.get()) {
                last.set(seq.value());
                var at = new PastChange(before, seq, entry);
                out.accept(AccountHistory.line(at, authors.of(at)));
            }
            return true;
        });
    }

    @CanIgnoreReturnValue
    private Optional<AccountState> replay(PastVisitor visitor) {
        var upToEnd =
                new PastVisitor() {
                    @Override
                    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
                        step.run();
                        return !seq.isAfter(end)
                                && (isTooEarly(seq, entry) || visitor.visit(before, seq, entry));
                    }

                    @Override
                    public boolean skims() {
                        return true;
                    }
                };
        return unlessDamaged(() -> log.replay(upToEnd));
    }

    /** By position, as a clock can have gone back since. */
    private boolean isTooEarly(ModSeq seq, Entry entry) {
        if (!entry.time().isBefore(from)) {
            first = Math.min(first, seq.value());
        }
        return seq.value() < first;
    }

    private Optional<AccountState> unlessDamaged(Supplier<AccountState> read) {
        try {
            return Optional.of(read.get());
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            isDamaged = true;
            return Optional.empty();
        }
    }
}
