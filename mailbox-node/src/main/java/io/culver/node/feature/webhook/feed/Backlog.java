package io.culver.node.feature.webhook.feed;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.receiver.Senders;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.feature.webhook.domain.AccountPositions;
import io.culver.node.feature.webhook.domain.AccountPositions.FeedKey;
import io.culver.node.feature.webhook.position.SharedPositions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One listing of this node's share of the positions. It has the events sent that wait there, and
 * finds the oldest.
 */
final class Backlog {
    private static final Logger log = LoggerFactory.getLogger(Backlog.class);

    private final EventEnvironment node;
    private final KnownFeeds feeds;
    private final BiConsumer<AccountId, AccountPositions> resume;
    private final Map<FeedKey, Boolean> gone = new HashMap<>();
    private final Instant begun;
    private Duration longestWait = Duration.ZERO;
    private boolean isComplete = true;

    /**
     * @param resume sends the events of an account of this node
     */
    Backlog(
            EventEnvironment node,
            KnownFeeds feeds,
            BiConsumer<AccountId, AccountPositions> resume) {
        this.node = node;
        this.feeds = feeds;
        this.resume = resume;
        begun = node.clock().instant();
    }

    Duration longestWait() {
        return longestWait;
    }

    /** Returns false if some accounts were not passed on. */
    boolean list(Pass pass) {
        List<Feed> common = feeds.common();
        if (feeds.hasDomains() || common.stream().anyMatch(it -> it.receiver().sharesPositions())) {
            pass.forEachOwn(DirectorySlice.ALL, slice -> node.shared().forEach(slice, this::visit));
        }
        for (Feed feed : common) {
            if (!feed.receiver().sharesPositions() && pass.leads()) {
                feed.withPosition()
                        .limit(EventLimits.SAMPLED_ACCOUNTS)
                        .forEach(account ->
                                feed.positions()
                                        .find(account)
                                        .ifPresent(it -> measure(feed, account, it.position())));
            }
        }
        return isComplete;
    }

    private void visit(AccountId account, AccountPositions positions) {
        List<Senders> senders = new ArrayList<>();
        positions
                .receivers()
                .forEach((key, it) -> {
                    Optional<Feed> feed = feeds.of(key);
                    if (feed.isEmpty() && gone.computeIfAbsent(key, node.receivers()::isGone)) {
                        node.shared().forget(account, key);
                    }
                    feed.flatMap(Feed::senders).ifPresent(senders::add);
                    if (feed.isPresent()
                            && it.since()
                                    .plus(longestWait)
                                    .plus(EventLimits.USUAL_WAIT)
                                    .isBefore(begun)) {
                        measure(feed.get(), account, it.position());
                    }
                });
        isComplete &= !senders.removeIf(Senders::isCrowded);
        if (senders.isEmpty()) {
            return;
        }
        if (node.peers().belongsElsewhere(account)) {
            isComplete &= node.peers().resumeReceiver(SharedPositions.NUMBER, account);
        } else {
            resume.accept(account, positions);
        }
    }

    private void measure(Feed feed, AccountId account, LogPosition from) {
        try {
            for (AccountEvent it :
                    node.source(feed.isOfAlarms())
                            .read(account, from, feed.receiver().kinds(), 1, Optional.empty())
                            .events()) {
                longestWait =
                        Collections.max(List.of(longestWait, Duration.between(it.time(), begun)));
            }
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Age of waiting events not read");
        }
    }
}
