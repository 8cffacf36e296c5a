package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.watch.FrontEndSessions;
import io.culver.mailbox.watch.Notice;
import io.culver.mailbox.watch.Watch;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.login.OpenSession;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.SessionCodec;
import io.culver.proto.VersionCodec;
import io.culver.proto.log.ChangeLine;
import io.culver.proto.mailbox.v1.SessionEnd;
import io.culver.proto.mailbox.v1.SessionPage;
import io.culver.proto.mailbox.v1.SessionQuery;
import io.culver.proto.mailbox.v1.WatchRequest;
import io.culver.proto.mailbox.v1.WatchResponse;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One call of Watch. Requests arrive on the call's thread; events are sent on a thread of their
 * own.
 */
final class WatchStream implements StreamObserver<WatchRequest> {
    private static final ByteString NO_ACCOUNT = IdCodec.encode(new UUID(0, 0));

    private final AccountAccess access;
    private final Watch watch;
    private final FrontEndSessions sessions;
    private final String frontEnd;
    private final PacedObserver<WatchResponse> responses;

    /** Null unless a request was refused. */
    private volatile @Nullable RuntimeException refusal;

    /**
     * Serves a front end.
     *
     * @param sessions receives the front end's responses about sessions
     */
    WatchStream(
            AccountAccess access,
            Watch watch,
            FrontEndSessions sessions,
            PacedObserver<WatchResponse> responses) {
        this.access = access;
        this.watch = watch;
        this.sessions = sessions;
        this.frontEnd = watch.frontEnd();
        this.responses = responses;
    }

    /** Sends events until the stream ends. */
    void send() {
        try (watch) {
            for (Optional<Notice> notice = watch.next();
                    notice.isPresent();
                    notice = watch.next()) {
                if (notice.get() instanceof Notice.Changed it) {
                    log(it.account(), it.seq(), "Change sent to a front end");
                }
                responses.send(encode(notice.get()));
            }
            end(watch.isLeaving());
        } catch (RuntimeException e) {
            responses.fail(e);
        }
    }

    private void log(AccountId account, ModSeq change, String message) {
        ChangeLine.of(account, change).addKeyValue("front-end", frontEnd).log(message);
    }

    private void end(boolean isLeaving) {
        RuntimeException refused = refusal;
        if (refused != null) {
            responses.fail(refused);
            return;
        }
        if (isLeaving) {
            responses.send(WatchResponse.newBuilder().setMoved(true).build());
        }
        responses.complete();
    }

    /**
     * Ends the stream on a refusal; the sending thread reports it, as only that one may use the
     * responses.
     */
    @Override
    public void onNext(WatchRequest request) {
        try {
            take(request);
        } catch (RuntimeException e) {
            refusal = e;
            watch.close();
        }
    }

    private void take(WatchRequest request) {
        switch (request.getKindCase()) {
            case SUBSCRIBE -> {
                ByteString id = request.getSubscribe().getAccountId();
                AccountId account = IdCodec.accountUse(id).account();
                ModSeq since = NumberCodec.modSeq(request.getSubscribe().getSince());
                if (access.mayWatch(id)) {
                    log(account, since, "Front end watches the account");
                    watch.subscribe(account, since);
                } else {
                    log(account, since, "Front end may not watch the account");
                }
            }
            case UNSUBSCRIBE ->
                    watch.unsubscribe(IdCodec.accountId(request.getUnsubscribe().getAccountId()));
            case SESSIONS -> receive(request.getSessions());
            case KIND_NOT_SET -> throw new MailException(MailError.INVALID, "An empty request");
        }
    }

    @Override
    public void onError(Throwable failure) {
        watch.close();
    }

    @Override
    public void onCompleted() {
        watch.close();
    }

    private void receive(SessionPage page) {
        List<OpenSession> open =
                page.getSessionsList().stream()
                        .map(it -> it.toBuilder().setFrontEnd(frontEnd).build())
                        .map(SessionCodec::decode)
                        .toList();
        Optional<Long> total = Optional.of(page.getTotal()).filter(_ -> page.hasTotal());
        sessions.receive(
                page.getQuery(),
                new FrontEndSessions.Page(
                        watch,
                        open,
                        page.getNext(),
                        total,
                        VersionCodec.decode(page.getVersion())));
    }

    private static WatchResponse encode(Notice notice) {
        var message = WatchResponse.newBuilder().setAccountId(NO_ACCOUNT);
        switch (notice) {
            case Notice.Changed(var account, var seq, var mailboxes, _) ->
                    message.setAccountId(IdCodec.encode(account))
                            .setSeq(seq.value())
                            .addAllMailboxIds(mailboxes.stream().map(MailboxId::value).toList());
            case Notice.SessionsEnd(var filter, var reason) ->
                    message.setEndSessions(
                            SessionEnd.newBuilder()
                                    .setFilter(SessionCodec.encode(filter))
                                    .setReason(SessionCodec.encode(reason)));
            case Notice.SessionsWanted(var query, var filter, var after) ->
                    message.setListSessions(
                            SessionQuery.newBuilder()
                                    .setId(query)
                                    .setFilter(SessionCodec.encode(filter))
                                    .setAfter(after));
        }
        return message.build();
    }
}
