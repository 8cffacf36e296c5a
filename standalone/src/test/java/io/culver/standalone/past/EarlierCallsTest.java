package io.culver.standalone.past;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.culver.model.LoginName;
import io.culver.proto.mailbox.v1.AddAppPasswordRequest;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.EndSessionsRequest;
import io.culver.proto.mailbox.v1.ListSessionsRequest;
import io.culver.proto.mailbox.v1.LoginAdministrationGrpc;
import io.culver.proto.mailbox.v1.RenewUidValidityRequest;
import io.culver.proto.mailbox.v1.RevokeAppPasswordRequest;
import io.culver.proto.mailbox.v1.Session;
import io.culver.proto.mailbox.v1.SessionAdministrationGrpc;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gRPC methods that the command lines of 0.1 and 0.2 call still reach a client's session. */
@Tag("slow")
class EarlierCallsTest {
    private static final String ADA = "ada";
    private static final String ENDED = "* BYE Session was ended by an administrator";

    private CulverServer server;
    private AdministrationClient operator;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        server = Commands.serve(data);
        operator = AdministrationClient.open(data);
        Commands.addAccount(operator, ADA);
    }

    @AfterEach
    void stop() {
        operator.close();
        server.close();
    }

    @Test
    void listAndEndSessions() {
        try (ImapClient first = listedSession(1)) {
            String name = sessions().getFirst().getName();
            try (ImapClient second = listedSession(2)) {
                sessions().forEach(it -> assertEquals(ADA, it.getUser()));
                assertEquals(1, end(EndSessionsRequest.newBuilder().setSession(name)));
                assertEquals(ENDED, first.read().text());
                eventually(() -> sessions().size() == 1);
                assertEquals(1, end(EndSessionsRequest.newBuilder().setLogin(ADA)));
                assertEquals(ENDED, second.read().text());
            }
        }
    }

    @Test
    void addAndRevokeAnAppPassword() {
        var logins = LoginAdministrationGrpc.newBlockingStub(operator.channel());
        var add = AddAppPasswordRequest.newBuilder().setLogin(ADA).setName("phone").build();
        var revoke = RevokeAppPasswordRequest.newBuilder().setLogin(ADA).setName("phone").build();
        try (var phone =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            phone.read();
            phone.login(ADA, logins.addAppPassword(add).getPassword()).orThrow();
            eventually(() -> sessions().size() == 1);

            logins.revokeAppPassword(revoke);
            assertEquals("* BYE Credential was revoked; log in again", phone.read().text());
        }
    }

    @Test
    void setAPassword() {
        try (ImapClient client = listedSession(1)) {
            new EarlierCalls(operator).setPassword(new LoginName(ADA), "battery staple");
            assertEquals("* BYE Password was changed; log in again", client.read().text());
        }
    }

    @Test
    void deleteAnAccount() {
        try (ImapClient client = listedSession(1)) {
            new EarlierCalls(operator).deleteAccount(new LoginName(ADA));
            assertEquals("* BYE Account was deleted", client.read().text());
        }
    }

    @Test
    void renewUidValidity() {
        String before = validity();
        var renew = RenewUidValidityRequest.newBuilder().setLogin(ADA).build();
        AdministrationGrpc.newBlockingStub(operator.channel()).renewUidValidity(renew);
        assertNotEquals(before, validity());
    }

    private String validity() {
        try (ImapClient client = Commands.logIn(server, ADA)) {
            return client.command("STATUS INBOX (UIDVALIDITY)")
                    .orThrow()
                    .untagged()
                    .getFirst()
                    .text();
        }
    }

    /** Logs in, and waits until the node lists this many sessions. */
    private ImapClient listedSession(int count) {
        ImapClient client = Commands.logIn(server, ADA);
        eventually(() -> sessions().size() == count);
        return client;
    }

    private int end(EndSessionsRequest.Builder request) {
        return SessionAdministrationGrpc.newBlockingStub(operator.channel())
                .endSessions(request.build())
                .getEnded();
    }

    private List<Session> sessions() {
        List<Session> all = new ArrayList<>();
        SessionAdministrationGrpc.newBlockingStub(operator.channel())
                .listSessions(ListSessionsRequest.newBuilder().setLogin(ADA).build())
                .forEachRemaining(it -> all.addAll(it.getSessionsList()));
        return all;
    }
}
