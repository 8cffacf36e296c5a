package io.culver.node.feature.spam;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.receiver.AccountSender;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.receiver.WaitingAccount;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.AccountId;
import io.culver.node.feature.past.timeline.UploadMoves;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an account a turn: reads its next lessons, sends them in order, and stores the position.
 */
final class LessonTurns implements AccountSender {
    private static final Logger log = LoggerFactory.getLogger(LessonTurns.class);

    private final AccountOwners owners;
    private final MessageStore messages;
    private final StoredPositions positions;
    private final LessonSender sender;
    private final Executor background;
    private final RandomGenerator random;
    private final Counter gaps;

    /**
     * Reads the logs of these owners.
     *
     * @param background runs a task on the calling thread, after the node's more urgent work
     */
    LessonTurns(
            AccountOwners owners,
            MessageStore messages,
            StoredPositions positions,
            LessonSender sender,
            Executor background,
            RandomGenerator random,
            MeterRegistry meters) {
        this.owners = owners;
        this.messages = messages;
        this.positions = positions;
        this.sender = sender;
        this.background = background;
        this.random = random;
        gaps = meters.counter("culver_spam_gaps_total");
    }

    @Override
    public void awaitRetry(Pause pause) {
        pause.forAbout(sender.pause());
    }

    @Override
    public Result take(WaitingAccount waiting, Stored row) {
        AccountId account = waiting.account();
        var lessons =
                new Lessons(
                        row.position(),
                        time -> UploadMoves.since(time, owners.owner(account), messages));
        Bookmark end = read(waiting, row.position(), lessons);
        List<Lesson> all = lessons.all();
        LogPosition reached = row.position();
        boolean isWhole = false;
        boolean wasShared;
        try {
            for (Lesson lesson : all) {
                if (!sender.send(account, lesson, () -> anyFrom(lesson, all))) {
                    return Result.RECEIVER_FAILED;
                }
                reached = lesson.after();
            }
            isWhole = true;
            reached = lessons.isFull() ? reached : LogPosition.after(end.seq());
            waiting.remember(Optional.of(end));
        } finally {
            wasShared = positions.advance(account, row, reached, isWhole && !lessons.isFull());
            if (lessons.hasGapUpTo(end.seq()) && !reached.equals(row.position())) {
                reportGap(account);
            }
        }
        return wasShared || lessons.isFull() ? Result.MORE : Result.DONE;
    }

    private Bookmark read(WaitingAccount waiting, LogPosition from, Lessons into) {
        List<Bookmark> end = new ArrayList<>();
        background.execute(() ->
                end.add(owners.follow(waiting.account(), from.known(), waiting.bookmark(), into)));
        return end.getFirst();
    }

    /** No earlier one: it would not be followed by the later lessons of its message again. */
    private Lesson anyFrom(Lesson first, List<Lesson> all) {
        return all.get(random.nextInt(all.indexOf(first), all.size()));
    }

    private void reportGap(AccountId account) {
        gaps.increment();
        log.atWarn()
                .addKeyValue("account", account)
                .log("Lessons for the spam filter waited longer than the retention; they are lost");
    }
}
