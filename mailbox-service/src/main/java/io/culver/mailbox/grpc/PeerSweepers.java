package io.culver.mailbox.grpc;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.model.AccountId;
import io.culver.proto.VersionCodec;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.culver.proto.mailbox.v1.TakesSlicesRequest;
import io.culver.proto.mailbox.v1.TakesSlicesResponse;
import io.culver.proto.routing.Ring;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Divides the directory's slices between the nodes that take some, by rendezvous hashing. A node
 * whose rounds are turned off takes none.
 */
final class PeerSweepers {
    private final Function<String, Channel> channels;
    private final Function<AccountId, Optional<String>> routes;

    /** What each node has answered. */
    private volatile Map<String, TakesSlicesResponse> answers = new ConcurrentHashMap<>();

    /**
     * @param channels to the node with a name
     * @param routes the node of an account
     */
    PeerSweepers(Function<String, Channel> channels, Function<AccountId, Optional<String>> routes) {
        this.channels = channels;
        this.routes = routes;
    }

    /** To be called when the ready nodes change: one may have returned with another version. */
    void forgetAnswers() {
        answers = new ConcurrentHashMap<>();
    }

    /** The share of the node with these names. It has all slices while no node is ready. */
    SweepShare share(Set<String> ready, Set<String> own) {
        Set<String> sweepers =
                ready.stream()
                        .filter(it -> own.contains(it) || takesSlices(it))
                        .collect(Collectors.toSet());
        return new SweepShare(
                slice ->
                        Ring.nodeAmong(sweepers, "slice " + slice.index())
                                .map(own::contains)
                                .orElse(ready.isEmpty()),
                account ->
                        routes.apply(account)
                                .filter(it -> ready.contains(it) && !sweepers.contains(it))
                                .isPresent());
    }

    /**
     * A node that does not answer is asked again the next time. It keeps its slices until then, or
     * a node with a bad network would take all.
     */
    private boolean takesSlices(String node) {
        return answer(node).map(TakesSlicesResponse::getTakesSlices).orElse(true);
    }

    /** What the ready nodes but this one report of themselves. */
    List<Peers.Node> others(Set<String> ready, Set<String> own) {
        return ready.stream().filter(it -> !own.contains(it)).sorted().map(this::describe).toList();
    }

    /** Uses no earlier answer, as the files change while the nodes run. */
    Map<String, Optional<List<String>>> masterKeys(Set<String> ready, Set<String> own) {
        Map<String, Optional<List<String>>> keys = new TreeMap<>();
        for (String node : ready) {
            if (!own.contains(node)) {
                keys.put(node, ask(node).map(TakesSlicesResponse::getMasterKeysList));
            }
        }
        return keys;
    }

    private Peers.Node describe(String node) {
        Optional<TakesSlicesResponse> answer = answer(node);
        return new Peers.Node(
                node,
                answer.flatMap(it -> VersionCodec.decode(it.getVersion())),
                answer.filter(TakesSlicesResponse::getReadsBucket).isPresent());
    }

    private Optional<TakesSlicesResponse> answer(String node) {
        Map<String, TakesSlicesResponse> known = answers;
        if (!known.containsKey(node)) {
            ask(node).ifPresent(it -> known.put(node, it));
        }
        return Optional.ofNullable(known.get(node));
    }

    private Optional<TakesSlicesResponse> ask(String node) {
        try {
            return Optional.of(
                    SweepingGrpc.newBlockingStub(channels.apply(node))
                            .withDeadlineAfter(MailboxLimits.ANNOUNCEMENT_TIMEOUT)
                            .takesSlices(TakesSlicesRequest.getDefaultInstance()));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }
}
