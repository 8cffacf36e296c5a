package io.culver.node.feature.spam;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.Store;
import io.culver.node.frame.api.Topic;
import java.util.Optional;

/** Teaching the spam filter, if the node has one. */
public record SpamTopic(
        Optional<SpamLearning> learning,
        AccountOwners owners,
        MessageStore messages,
        StoreCopy copy,
        NodeEnvironment node)
        implements Topic {
    public static SpamTopic of(MailboxService core, Optional<SpamFilter> filter) {
        NodeEnvironment node = core.node();
        Store store = core.mail().store();
        var contents = new ReadContents(store, core.threads(), core.mail().damages());
        Optional<SpamLearning> learning =
                filter.map(it ->
                        new SpamLearning(
                                it,
                                store.positions(),
                                contents,
                                node.peers(),
                                node.clock(),
                                node.random(),
                                node.meters()));
        learning.ifPresent(core.hooks()::onCommit);
        return new SpamTopic(learning, core.mail().owners(), store.messages(), core.copy(), node);
    }

    @Override
    public void start() {
        learning.ifPresent(it ->
                it.start(
                        owners,
                        messages,
                        copy,
                        node.threads().calls(),
                        node.background(),
                        node.rounds(),
                        node.threads()::pause));
    }

    @Override
    public void close() {
        learning.ifPresent(SpamLearning::close);
    }
}
