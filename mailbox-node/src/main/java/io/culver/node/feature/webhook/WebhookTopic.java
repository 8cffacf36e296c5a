package io.culver.node.feature.webhook;

import io.culver.accounts.store.NameList;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Store;
import io.culver.model.DomainName;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.feed.EventEnvironment;
import io.culver.node.feature.webhook.feed.EventSections;
import io.culver.node.feature.webhook.feed.Feeds;
import io.culver.node.feature.webhook.feed.Receivers;
import io.culver.node.feature.webhook.position.SharedPositions;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.storage.StoreMarks;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Events and their receivers.
 *
 * @param domains those that have had a receiver of their own, until they are removed
 */
public record WebhookTopic(
        Feeds feeds,
        Receivers receivers,
        Webhooks webhooks,
        AccountOwners owners,
        NameRecording naming,
        NameList domains,
        DirectoryEvents directory,
        DirectoryCalls calls,
        StoreMarks marks)
        implements Topic {
    private static final int SECTIONS_OF_DOMAINS = 32;

    public static final Commands<WebhookTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddReceiver.class,
                            ListReceivers.class,
                            ShowReceiver.class,
                            RemoveReceiver.class,
                            ListEvents.class,
                            FollowEvents.class,
                            ConfirmEvents.class,
                            ListDirectoryEvents.class,
                            TryReceiver.class,
                            RenewReceiverSecret.class),
                    Map.of(
                            "receiver",
                                    "Adds and removes webhooks and other programs that get events.",
                            "event", "Shows what happens in accounts, for programs."));

    public static WebhookTopic of(MailboxService core, OutsideAddresses outside, AllAccounts all) {
        NodeEnvironment node = core.node();
        Store store = core.mail().store();
        var environment =
                new EventEnvironment(
                        core.mail().owners(),
                        store.messages(),
                        store.positions(),
                        new SharedPositions(
                                store.positions().shared(), node.clock(), node.random()),
                        core.accounts().store().registry(),
                        core.secrets(),
                        core.accounts().names(),
                        core.accounts().loginHistory(),
                        node.peers(),
                        core.copy(),
                        core::skippingBy,
                        core.threads(),
                        node.background(),
                        node.rounds(),
                        node.threads()::pause,
                        node.clock(),
                        node.random(),
                        node.meters());
        var feeds = new Feeds(environment);
        core.hooks().onCommit(feeds);
        var receivers = new Receivers(environment, feeds);
        var webhooks = new Webhooks(outside, core.threads(), node.clock());
        var directory =
                new DirectoryEvents(environment, feeds, core.accounts().store().directory());
        core.accounts().domains().watch(directory);
        return new WebhookTopic(
                feeds,
                receivers,
                webhooks,
                core.mail().owners(),
                new NameRecording(core.accounts().names(), core.accounts().domains().index(), all),
                new NameList(
                        core.accounts().store().registry(),
                        EventSections.DOMAINS::at,
                        SECTIONS_OF_DOMAINS),
                directory,
                new DirectoryCalls(environment, directory, receivers, webhooks),
                store.marks());
    }

    public ReceiverOwners receiverOwners() {
        return webhooks.owners();
    }

    /**
     * Removes the receivers of a domain with all that names it, and returns them. Can be repeated.
     */
    public List<EventReceiver.Name> removeAll(DomainName domain) {
        List<EventReceiver.Name> own = receivers.namesOf(domain);
        own.forEach(receivers::remove);
        calls.forgetAll(domain);
        domains.delete(domain.value());
        if (!receivers.namesOf(domain).isEmpty()) { // one was added meanwhile
            domains.add(domain.value());
        }
        return own;
    }

    /** All receivers, in the order of their names, by a read for each of the domains. */
    public List<EventReceiver> allReceivers() {
        return receivers.page(true, domains.after("").map(DomainName::new).toList());
    }

    @Override
    public void start() {
        feeds.start(webhooks);
    }

    @Override
    public List<Round> rounds() {
        return Stream.concat(feeds.rounds().stream(), calls.rounds().stream()).toList();
    }

    @Override
    public void leave() {
        feeds.leave();
    }

    @Override
    public void close() {
        feeds.close();
        webhooks.close();
    }
}
