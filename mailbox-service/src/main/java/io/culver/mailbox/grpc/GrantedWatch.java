package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.accounts.access.Grant;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.log.ChangeLine;
import io.culver.proto.mailbox.v1.WatchRequest;
import io.culver.proto.mailbox.v1.WatchRequest.Subscribe;
import io.culver.proto.mailbox.v1.WatchResponse;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * A call of Watch whose front end learns only of changes to accounts for which it has a grant. The
 * stream serves many accounts, so a refused subscription does not end it.
 */
final class GrantedWatch<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final BiFunction<ByteString, Octets, Grant> check;
    private final Clock clock;

    /** When the grants of subscribed accounts end. */
    private final Map<ByteString, Instant> ends = new ConcurrentHashMap<>();

    /**
     * Guards a call.
     *
     * @param check returns the grant that a token stands for, if it is for this account; otherwise
     *     throws
     */
    GrantedWatch(ServerCall<Q, R> call, BiFunction<ByteString, Octets, Grant> check, Clock clock) {
        super(call);
        this.check = check;
        this.clock = clock;
    }

    ServerCall.Listener<Q> start(Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(this, headers)) {
            @Override
            public void onMessage(Q request) {
                if (isAllowed((WatchRequest) request)) {
                    super.onMessage(request);
                } else {
                    request(1); // as the handler does after each request
                }
            }
        };
    }

    private boolean isAllowed(WatchRequest request) {
        if (request.hasUnsubscribe()) {
            ends.remove(request.getUnsubscribe().getAccountId());
        }
        return !request.hasSubscribe() || isAllowed(request.getSubscribe());
    }

    private boolean isAllowed(Subscribe request) {
        try {
            Grant grant =
                    check.apply(request.getAccountId(), OctetsCodec.decode(request.getGrant()));
            ends.put(account(request.getAccountId()), grant.end());
            return true;
        } catch (MailException refused) {
            return false; // the front end subscribes again when it has renewed the grant
        }
    }

    @Override
    public void sendMessage(R response) {
        var event = (WatchResponse) response;
        if (isAllowed(event)) {
            super.sendMessage(response);
        } else {
            ChangeLine.of(
                            IdCodec.accountId(event.getAccountId()),
                            NumberCodec.modSeq(event.getSeq()))
                    .log("Change withheld until the front end renews its grant");
        }
    }

    /** The id of the account itself, whoever uses it. */
    private static ByteString account(ByteString accountId) {
        return IdCodec.encode(IdCodec.accountUse(accountId).account());
    }

    /** Messages that concern no change have no number. */
    private boolean isAllowed(WatchResponse response) {
        return response.getSeq() == 0
                || clock.instant()
                        .isBefore(ends.getOrDefault(response.getAccountId(), Instant.MIN));
    }
}
