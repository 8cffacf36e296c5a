package io.culver.node.admin.earlier.grpc;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.session.OpenSessions;
import io.culver.accounts.session.RevokedLogins;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.SessionFilter;
import io.culver.proto.NameCodec;
import io.culver.proto.SessionCodec;
import io.culver.proto.mailbox.v1.EndSessionsRequest;
import io.culver.proto.mailbox.v1.EndSessionsResponse;
import io.culver.proto.mailbox.v1.ListSessionsRequest;
import io.culver.proto.mailbox.v1.ListSessionsResponse;
import io.culver.proto.mailbox.v1.SessionAdministrationGrpc;
import io.culver.proto.server.Streams;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;

/** The gRPC service {@code culver.mailbox.v1.SessionAdministration}. */
public final class SessionAdministrationGrpcService
        extends SessionAdministrationGrpc.SessionAdministrationImplBase {
    private final Accounts accounts;
    private final OpenSessions sessions;
    private final RevokedLogins logins;
    private final Streams streaming;

    public SessionAdministrationGrpcService(
            Accounts accounts, OpenSessions sessions, RevokedLogins logins, Streams streaming) {
        this.accounts = accounts;
        this.sessions = sessions;
        this.logins = logins;
        this.streaming = streaming;
    }

    @Override
    public void listSessions(
            ListSessionsRequest request, StreamObserver<ListSessionsResponse> responses) {
        SessionFilter filter =
                request.getLogin().isEmpty()
                        ? new SessionFilter.All()
                        : ofAccount(request.getLogin());
        streaming.answer(responses, out -> send(filter, out));
    }

    private void send(SessionFilter filter, Consumer<ListSessionsResponse> out) {
        int silent =
                sessions.list(
                        filter,
                        page ->
                                out.accept(
                                        ListSessionsResponse.newBuilder()
                                                .addAllSessions(
                                                        page.stream()
                                                                .map(SessionCodec::encode)
                                                                .toList())
                                                .build()));
        out.accept(ListSessionsResponse.newBuilder().setSilentFrontEnds(silent).build());
    }

    @Override
    public void endSessions(
            EndSessionsRequest request, StreamObserver<EndSessionsResponse> response) {
        if (request.getLogin().isEmpty() == request.getSession().isEmpty()) {
            throw new MailException(MailError.INVALID, "Either a login or a session is needed");
        }
        SessionFilter filter =
                request.getLogin().isEmpty()
                        ? new SessionFilter.Named(request.getSession())
                        : ofAccount(request.getLogin());
        RevokedLogins.Ended ended = logins.end(filter);
        Unary.answer(
                response,
                EndSessionsResponse.newBuilder()
                        .setEnded(ended.sessions())
                        .setSilentFrontEnds(ended.silentFrontEnds())
                        .build());
    }

    private SessionFilter ofAccount(String login) {
        return new SessionFilter.OfAccount(accounts.find(NameCodec.loginName(login)));
    }
}
