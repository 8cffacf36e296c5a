package io.culver.standalone.administration;

import io.culver.model.LoginName;
import io.culver.model.login.OpenSession;
import io.culver.proto.SessionCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.ListSessionsRequest;
import io.culver.proto.mailbox.v1.ListSessionsResponse;
import io.culver.proto.mailbox.v1.SessionAdministrationGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists sessions through the running service. */
public final class SessionsClient {
    private final AdministrationClient client;

    public SessionsClient(AdministrationClient client) {
        this.client = client;
    }

    /**
     * Sessions at front ends.
     *
     * @param silentFrontEnds the number of front ends that did not respond, whose sessions are
     *     missing
     */
    public record Sessions(List<OpenSession> all, int silentFrontEnds) {}

    /** The sessions of an account, or all if none is given. */
    public Sessions list(Optional<LoginName> account) {
        var request =
                ListSessionsRequest.newBuilder()
                        .setLogin(account.map(LoginName::value).orElse(""))
                        .build();
        return ServiceCalls.read(() -> {
            List<OpenSession> all = new ArrayList<>();
            int silent = 0;
            var responses = calls().listSessions(request);
            while (responses.hasNext()) {
                ListSessionsResponse response = responses.next();
                response.getSessionsList().forEach(it -> all.add(SessionCodec.decode(it)));
                silent = response.getSilentFrontEnds();
            }
            return new Sessions(all, silent);
        });
    }

    private SessionAdministrationGrpc.SessionAdministrationBlockingStub calls() {
        return SessionAdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE);
    }
}
