package io.culver.imap.host;

import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Records the calls for sessions as they begin, and can decline the shortcuts that they ask for, as
 * a node does if the answer is large or not in memory.
 */
public final class ReceivedCalls implements ServerInterceptor {
    private static final Set<String> BACKGROUND =
            Set.of("Watch", "Follow", "Renew", "AccountIds", "Contents", "Losses");

    private volatile Optional<List<String>> recorded = Optional.empty();
    private volatile boolean isDeclining;

    public void declineShortcuts(boolean declines) {
        isDeclining = declines;
    }

    /** The names of the methods that are called during this work. */
    public List<String> during(Runnable work) {
        List<String> calls = new CopyOnWriteArrayList<>();
        recorded = Optional.of(calls);
        work.run();
        recorded = Optional.empty();
        return calls.stream().filter(it -> !BACKGROUND.contains(it)).toList();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        recorded.ifPresent(
                it -> it.add(String.valueOf(call.getMethodDescriptor().getBareMethodName())));
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            @SuppressWarnings("unchecked") // the type stays the same
            public void onMessage(Q request) {
                super.onMessage(isDeclining ? (Q) withoutShortcuts(request) : request);
            }
        };
    }

    private static Object withoutShortcuts(Object request) {
        return switch (request) {
            case StoreRequest it -> it.toBuilder().clearCatchUp().clearRows().clearSilent().build();
            case ExpungeRequest it -> it.toBuilder().clearCatchUp().build();
            case AppendRequest it when it.hasStart() ->
                    it.toBuilder().setStart(it.getStart().toBuilder().clearCatchUp()).build();
            case FetchRequest it -> it.toBuilder().clearTakesChunks().clearExcerpt().build();
            case ReadRequest it -> it.toBuilder().clearTakesChunks().build();

            case LogInRequest it -> it.toBuilder().clearNameForm().build();
            default -> request;
        };
    }
}
