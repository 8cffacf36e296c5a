package io.culver.node.frame.walk;

import io.culver.mailbox.MailboxService;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.walk.grpc.AccountJobsGrpcService;
import io.culver.proto.routing.Nodes;
import io.grpc.BindableService;
import java.util.List;
import java.util.Optional;

/** Work on all accounts, for the other topics. */
public record WalkTopic(AllAccounts accounts, List<BindableService> nodeServices) implements Topic {
    /**
     * Offers no job yet.
     *
     * @param nodes the mailbox nodes; absent if this is the only one
     */
    public static WalkTopic of(MailboxService core, Optional<Nodes> nodes) {
        var jobs = new NodeJobs(core.node(), nodes);
        return new WalkTopic(
                new AllAccounts(core.accounts().store().directory(), jobs),
                List.of(new AccountJobsGrpcService(jobs::serve, core.node().streaming())));
    }
}
