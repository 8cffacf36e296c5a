package io.culver.proto.dialogue;

import io.culver.proto.mailbox.v1.DialogueRulesApplied;
import io.culver.proto.mailbox.v1.DialoguesGrpc;
import io.culver.proto.mailbox.v1.KnownDialogueRules;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Parallel;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Adds the rules of all mailbox nodes to those of this process, over one stream from each. The
 * streams are silent while no rule changes.
 */
public final class RuleStreams implements AutoCloseable {

    private static final int RETRY_SECONDS = 5;

    private final Nodes nodes;
    private final DialogueRules rules;
    private final Context.CancellableContext calls = Context.ROOT.withCancellation();

    /** Opens the streams, and handles their responses. */
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    private final Set<String> open = ConcurrentHashMap.newKeySet();

    private RuleStreams(Nodes nodes, DialogueRules rules) {
        this.nodes = nodes;
        this.rules = rules;
    }

    /** Follows the nodes that are ready, now or later. */
    public static RuleStreams open(Nodes nodes, DialogueRules rules) {
        var streams = new RuleStreams(nodes, rules);
        nodes.ring().listen(() -> streams.openAfter(0));
        streams.openAfter(0);
        return streams;
    }

    private void openAfter(int seconds) {
        later(this::openMissing, seconds);
    }

    private void later(Runnable task, int seconds) {
        Parallel.later(thread, Duration.ofSeconds(seconds), task);
    }

    private void openMissing() {
        for (String node : nodes.ring().ready()) {
            if (open.add(node)) {
                calls.run(() -> new Stream(node));
            }
        }
    }

    private final class Stream implements StreamObserver<KnownDialogueRules> {

        private final String node;
        private final StreamObserver<DialogueRulesApplied> confirmations;

        Stream(String node) {
            this.node = node;
            this.confirmations = DialoguesGrpc.newStub(nodes.at(node)).follow(this);
        }

        @Override
        public void onNext(KnownDialogueRules known) {
            later(
                    () -> {
                        rules.add(DialogueCodec.decode(known));
                        confirmations.onNext(DialogueRulesApplied.getDefaultInstance());
                    },
                    0);
        }

        @Override
        public void onError(Throwable failure) {
            onCompleted();
        }

        @Override
        public void onCompleted() {
            open.remove(node);
            openAfter(RETRY_SECONDS);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        calls.close();
    }
}
