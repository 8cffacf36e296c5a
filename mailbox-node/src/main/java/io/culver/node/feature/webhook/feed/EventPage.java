package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.store.LogPosition;
import java.util.List;
import java.util.Optional;

/**
 * Consecutive events of an account. There may be none although more follow.
 *
 * @param end where the next page begins
 * @param isLast whether it reaches the end of the source
 * @param bookmark makes reading the next page cheaper
 */
public record EventPage(
        List<AccountEvent> events, LogPosition end, boolean isLast, Optional<Bookmark> bookmark) {
    public EventPage {
        events = List.copyOf(events);
    }

    EventPage with(List<AccountEvent> others) {
        return new EventPage(others, end, isLast, bookmark);
    }
}
