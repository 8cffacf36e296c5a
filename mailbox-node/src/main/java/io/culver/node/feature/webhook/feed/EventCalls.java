package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.receiver.AccountSender;
import io.culver.mailbox.receiver.WaitingAccount;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;

/** The turns of a receiver with an address: each is one call. */
record EventCalls(Feed feed, EventCaller caller, MeterRegistry meters) implements AccountSender {
    @Override
    public Result take(WaitingAccount waiting, Stored row) {
        AccountId account = waiting.account();
        Feed.Read read = feed.read(account, row.position(), EventLimits.BATCH, waiting.bookmark());
        boolean isAccepted = read.batch().events().isEmpty() || call(read.batch());
        if (feed.isRemoved()) {
            return Result.DONE;
        }
        if (!isAccepted) {
            return Result.RECEIVER_FAILED;
        }
        EventPage page = read.page();
        waiting.remember(page.bookmark());
        boolean wasShared = feed.positions().advance(account, row, page.end(), page.isLast());
        return wasShared || !page.isLast() ? Result.MORE : Result.DONE;
    }

    private boolean call(EventBatch batch) {
        Optional<EventCaller.Refusal> refusal = caller.call(feed.receiver(), batch);
        meters.counter(
                        "culver_events_calls_total",
                        "outcome",
                        refusal.isEmpty() ? "accepted" : "failed")
                .increment();
        if (refusal.isPresent()) {
            feed.health().refused(refusal.get());
            return false;
        }
        feed.health().accepted();
        feed.sent(batch);
        return true;
    }

    @Override
    public void awaitRetry(Pause pause) {
        do {
            pause.forAbout(EventLimits.FIRST_PAUSE);
        } while (!feed.health().takeCall());
    }
}
