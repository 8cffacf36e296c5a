package io.culver.node.site.rescue;

import io.culver.accounts.AccountService;
import io.culver.node.event.domain.EventReceiver;
import io.culver.node.site.link.SiteLimits;
import io.culver.node.site.standby.StandbyNode;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * The objects of a node that its rescues use.
 *
 * @param room bounds the accounts whose states are on the heap
 */
public record RescueParts(
        StandbyNode node,
        AccountService accounts,
        Consumer<EventReceiver.Name> removeReceiver,
        Semaphore room) {
    public static RescueParts of(
            StandbyNode node,
            AccountService accounts,
            Consumer<EventReceiver.Name> removeReceiver) {
        return new RescueParts(node, accounts, removeReceiver, new Semaphore(SiteLimits.SNAPSHOTS));
    }
}
