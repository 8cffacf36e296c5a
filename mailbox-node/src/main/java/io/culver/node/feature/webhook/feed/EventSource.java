package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.store.LogPosition;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.node.feature.webhook.domain.EventKind;
import java.util.Optional;
import java.util.Set;

/** The numbered events of accounts. All methods can fail with {@code NO_SUCH_ACCOUNT}. */
public interface EventSource {
    /** Up to {@code limit} events of these kinds after a position, and one if some were lost. */
    EventPage read(
            AccountId account,
            LogPosition from,
            Set<EventKind> kinds,
            int limit,
            Optional<Bookmark> near);

    /** The highest number so far. */
    ModSeq last(AccountId account);
}
