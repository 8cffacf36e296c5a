package io.culver.node.feature.jmap.push;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.round.Round;
import io.culver.node.frame.api.Table;
import java.time.Duration;

/** Erases the expired subscriptions of accounts that nobody uses. RFC 8620 §7.2 */
public record PushExpiry(PushSubscriptions subscriptions, PushGuests guests) {
    public Round round() {
        return Round.every(
                        Duration.ofHours(1),
                        "push-expiry",
                        pass -> {
                            if (subscriptions.calls().key().exists()) {
                                pass.forEachOwn(DirectorySlice.ALL, this::sweep);
                            }
                        })
                .firstAfter(Duration.ofMinutes(10));
    }

    private void sweep(DirectorySlice slice) {
        Table.sectionsOf(PushSections.SUBSCRIPTIONS, slice).forEach(subscriptions::dropExpired);
        Table.sectionsOf(PushSections.GUESTS, slice).forEach(guests::dropExpired);
    }
}
