package io.culver.standalone.administration;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.proto.GrpcErrors;
import io.culver.proto.OriginCodec;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.ShowHistoryRequest;
import io.culver.proto.mailbox.v1.ShowHistoryResponse;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Shows an account's history. */
public final class PastMailClient {
    /** Reading the history of a large account takes minutes. */
    private static final long DEADLINE_MINUTES = 30;

    private final AdministrationClient client;

    public PastMailClient(AdministrationClient client) {
        this.client = client;
    }

    /**
     * Passes a line for each change to {@code lines}, oldest first: time, mod-sequence, kind,
     * mailbox, number of messages, and details such as UIDs.
     *
     * @param hasSessions whether lines end with the session that made the change
     */
    public void history(
            LoginName login,
            Optional<MailboxName> mailbox,
            Optional<Instant> since,
            Optional<Instant> until,
            boolean hasSessions,
            Consumer<String> lines) {
        var request =
                ShowHistoryRequest.newBuilder()
                        .setLogin(login.value())
                        .setMailbox(mailbox.map(MailboxName::value).orElse(""));
        since.ifPresent(it -> request.setSince(it.toEpochMilli()));
        until.ifPresent(it -> request.setUntil(it.toEpochMilli()));
        try {
            calls().showHistory(request.build())
                    .forEachRemaining(
                            it -> lines.accept(line(it) + (hasSessions ? session(it) : "")));
        } catch (StatusRuntimeException e) {
            throw GrpcErrors.fromRead(e);
        }
    }

    private static String line(ShowHistoryResponse it) {
        String line =
                "%s %d %s %s %d %s"
                        .formatted(
                                Instant.ofEpochMilli(it.getMilliseconds()),
                                it.getModSeq(),
                                it.getKind(),
                                it.getMailbox().isEmpty() ? "-" : '"' + it.getMailbox() + '"',
                                it.getMessages(),
                                it.getDetail());
        return line.strip() + (it.getUser().isEmpty() ? "" : " by " + it.getUser());
    }

    private static String session(ShowHistoryResponse it) {
        return switch (OriginCodec.decode(it.getOrigin())) {
            case Origin.Login(
                            var session,
                            _,
                            var credential,
                            Origin.Client(var program, var address)) ->
                    " [login %s %s %s%s]"
                            .formatted(
                                    session.isEmpty() ? "-" : session,
                                    credential,
                                    address.map(InetAddress::getHostAddress).orElse("-"),
                                    program.isEmpty() ? "" : " \"" + program + '"');
            case Origin.Delivery(var session) -> " [delivery " + session + "]";
            case Origin.Filter(var session) -> " [filter " + session + "]";
            case Origin.Operator _ -> " [operator]";
            case Origin.Unknown _ -> "";
        };
    }

    private AdministrationGrpc.AdministrationBlockingStub calls() {
        return AdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(DEADLINE_MINUTES, TimeUnit.MINUTES);
    }
}
