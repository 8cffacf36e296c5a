package io.culver.mailbox.grpc;

import com.datastax.oss.driver.api.core.metadata.Node;
import io.culver.accounts.grpc.GrpcThrottlePeers;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.proto.dialogue.RuleStreams;
import io.culver.proto.log.ChangeLine;
import io.culver.proto.mailbox.v1.AnnounceRequest;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.ResumeReceiversRequest;
import io.culver.proto.mailbox.v1.SweepRequest;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Parallel;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The nodes of the mailbox service, including this one, over gRPC. */
public final class PeerNodes implements Peers {
    private final Nodes nodes;
    private final Predicate<String> isThisNode;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final PeerSweepers sweepers;
    private final Executor threads;
    private volatile Set<String> ownNames = Set.of();

    /** The ready nodes that some process cannot reach, or passes over. */
    private volatile Set<String> avoided = Set.of();

    /**
     * Finds out which node names belong to this node, whenever the set of ready nodes changes.
     *
     * @param isThisNode whether a name belongs to this node; may block. A wrong answer only costs
     *     time.
     * @param threads run handlers that block
     */
    public PeerNodes(Nodes nodes, Predicate<String> isThisNode, Executor threads) {
        this.nodes = nodes;
        this.isThisNode = isThisNode;
        this.threads = threads;
        sweepers = new PeerSweepers(nodes::at, nodes.ring()::nodeOf);
        nodes.ring().listen(sweepers::forgetAnswers);
        nodes.ring().listen(() -> Parallel.detach("serves no call", threads, this::findSelf));
    }

    private synchronized void findSelf() {
        ownNames = nodes.ring().ready().stream().filter(isThisNode).collect(Collectors.toSet());
        listeners.forEach(Runnable::run);
    }

    /** Whether this is known to be a name of this node. Does not block. */
    public boolean isOwn(String name) {
        return ownNames.contains(name);
    }

    /**
     * Notes the nodes that some process avoids. It watches their accounts at other nodes, which
     * must hear of all changes, also of those of the last seconds.
     */
    public void avoid(Set<String> now) {
        Set<String> ready =
                now.stream().filter(nodes.ring().ready()::contains).collect(Collectors.toSet());
        boolean hasMore = !avoided.containsAll(ready);
        avoided = ready;
        if (hasMore) {
            Parallel.detach("serves no call", threads, () -> listeners.forEach(Runnable::run));
        }
    }

    /** The name by which callers know this node; empty until it has reached itself. May block. */
    @Override
    public Optional<String> ownName() {
        return ownNames.stream()
                .findAny()
                .or(() -> nodes.ring().ready().stream().filter(isThisNode).findAny());
    }

    @Override
    public void onMove(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public Runnable follow(DialogueRules rules) {
        return RuleStreams.open(nodes, rules)::close;
    }

    @Override
    public boolean belongsElsewhere(AccountId account) {
        Optional<String> node = nodes.ring().nodeOf(account);
        return node.isPresent() && !ownNames.contains(node.get());
    }

    @Override
    public SweepShare sweepShare() {
        return sweepers.share(nodes.ring().ready(), ownNames);
    }

    @Override
    public List<Node> others() {
        return sweepers.others(nodes.ring().ready(), ownNames);
    }

    @Override
    public Map<String, Optional<List<String>>> masterKeys() {
        return sweepers.masterKeys(nodes.ring().ready(), ownNames);
    }

    @Override
    public Optional<String> tooOld() {
        return nodes.ring().tooOld().stream().findFirst();
    }

    @Override
    public boolean areAllReady() {
        Set<String> ready = nodes.ring().ready();
        return !ready.isEmpty() && ready.containsAll(nodes.ring().all());
    }

    @Override
    public boolean sweep(AccountId account) {
        var request = SweepRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        var node =
                SweepingGrpc.newBlockingStub(nodes.of(account))
                        .withDeadlineAfter(RetentionLimits.SWEEP_CALL);
        return ServiceCalls.read(() -> node.sweep(request)).getSwept();
    }

    @Override
    public boolean resumeReceiver(int receiver, AccountId account) {
        try {
            SweepingGrpc.newBlockingStub(nodes.of(account))
                    .withDeadlineAfter(MailboxLimits.ANNOUNCEMENT_TIMEOUT)
                    .resumeReceivers(
                            ResumeReceiversRequest.newBuilder()
                                    .setReceiver(receiver)
                                    .setAccountId(IdCodec.encode(account))
                                    .build());
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    @Override
    public boolean mayBeWatchedElsewhere(AccountId account) {
        return !ownNames.containsAll(nodes.ring().routes().possibleNodesOf(account, avoided));
    }

    @Override
    public void announce(AccountId account, ModSeq seq) {
        List<MailException> failures = new ArrayList<>();
        // Avoided nodes last, as they may be slow.
        Set<String> last = avoided;
        List<String> watching =
                nodes.ring().routes().possibleNodesOf(account, last).stream()
                        .sorted(Comparator.comparing(last::contains))
                        .toList();
        for (String node : watching) {
            try {
                if (!ownNames.contains(node)) {
                    announce(node, account, seq);
                }
            } catch (MailException failure) {
                failures.add(failure);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private void announce(String node, AccountId account, ModSeq seq) {
        ChangeLine.of(account, seq).addKeyValue("node", node).log("Change sent to another node");
        try {
            ChangesGrpc.newBlockingStub(nodes.at(node))
                    .withDeadlineAfter(
                            MailboxLimits.ANNOUNCEMENT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .announce(
                            AnnounceRequest.newBuilder()
                                    .setAccountId(IdCodec.encode(account))
                                    .setSeq(seq.value())
                                    .build());
        } catch (StatusRuntimeException e) {
            ChangeLine.of(account, seq)
                    .addKeyValue("node", node)
                    .addKeyValue("status", e.getStatus().getCode())
                    .log("Change did not reach the other node; it is sent again");
            throw GrpcErrors.fromRead(e);
        }
    }

    @Override
    public ThrottlePeers throttles() {
        return new GrpcThrottlePeers(nodes, node -> ownNames.contains(node));
    }
}
