package io.culver.node.admin.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.grpc.RunningService;
import io.culver.model.MailError;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.trust.GrantHeader;
import io.culver.proto.trust.OriginHeader;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which session is recorded for a change, whatever its caller claims. */
class OriginInterceptorTest {
    private static final Origin.Client CLIENT =
            new Origin.Client("name=Phone", Optional.of(InetAddress.ofLiteral("192.0.2.1")));

    private static AdministeredService running;
    private static Channel frontEnd;
    private static Channel lmtp;
    private static ClientInterceptor grant;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        running = new AdministeredService(folder);
        frontEnd = running.from("spiffe://culver/frontend-imap/mail1");
        lmtp = running.from("spiffe://culver/lmtp");
        grant = logIn("ada@example.org");
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    /** Logs in as the session {@code granted}. Returns what sends its grant. */
    private static ClientInterceptor logIn(String user) {
        var request = RunningService.login(user, "correct horse");
        var response =
                DirectoryGrpc.newBlockingStub(frontEnd)
                        .withInterceptors(session("granted"))
                        .withDeadlineAfter(RunningService.PATIENCE)
                        .logIn(request);
        return header(GrantHeader.KEY, response.getAccepted().getGrant().getToken().toByteArray());
    }

    private static <T> ClientInterceptor header(Metadata.Key<T> key, T value) {
        var headers = new Metadata();
        headers.put(key, value);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    private static ClientInterceptor session(String name) {
        return header(Metadata.Key.of("culver-session", Metadata.ASCII_STRING_MARSHALLER), name);
    }

    private static Origin claim(Origin.Client client) {
        return new Origin.Login("claimed", Instant.EPOCH, "certificate", client);
    }

    /** Makes a change in Ada's account, and returns its recorded origin. */
    private static Origin change(Channel caller, ClientInterceptor... headers) {
        var request =
                CreateRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(RunningService.newOp())
                        .setName(UUID.randomUUID().toString());
        MailboxesGrpc.newBlockingStub(ClientInterceptors.intercept(caller, headers))
                .withDeadlineAfter(RunningService.PATIENCE)
                .create(request.build());
        var history =
                new AccountHistory(running.service.mail().owners(), running.accounts().groups());
        var all =
                new AccountHistory.ChangeFilter(
                        Optional.empty(), Optional.empty(), Optional.empty());
        return history.latest(IdCodec.accountId(running.account), all, Optional.empty(), 1)
                .getFirst()
                .author()
                .origin();
    }

    private static void assertGranted(Origin.Client client, Origin recorded) {
        Instant began = ((Origin.Login) recorded).began();
        assertTrue(began.isAfter(Instant.EPOCH));
        assertEquals(new Origin.Login("granted", began, "password", client), recorded);
    }

    @Test
    void takesSessionAndCredentialFromTheGrant() {
        assertGranted(
                CLIENT, change(frontEnd, grant, session("other"), OriginHeader.of(claim(CLIENT))));
    }

    @Test
    void recordsALoginAsSuchWhateverItsFrontEndClaims() {
        for (Origin it : List.of(new Origin.Operator(), new Origin.Delivery("x"))) {
            assertGranted(Origin.Client.UNKNOWN, change(frontEnd, grant, OriginHeader.of(it)));
        }
    }

    @Test
    void recordsTheGrantAloneIfTheHeaderIsMissingOrMalformed() {
        var key = Metadata.Key.of("culver-origin-bin", Metadata.BINARY_BYTE_MARSHALLER);

        assertGranted(Origin.Client.UNKNOWN, change(frontEnd, grant));
        assertGranted(Origin.Client.UNKNOWN, change(frontEnd, grant, header(key, new byte[] {-1})));
    }

    @Test
    void cutsAndCleansTheNameOfAProgram() {
        var client = new Origin.Client("\n\"" + "x".repeat(4000), Optional.empty());

        assertGranted(
                new Origin.Client("??" + "x".repeat(98), Optional.empty()),
                change(frontEnd, grant, OriginHeader.of(claim(client))));
    }

    @Test
    void refusesTheSessionOfAnotherAccount() throws IOException {
        running.addByCall("eve@example.org", "correct horse");
        ClientInterceptor eve = logIn("eve@example.org");

        assertEquals(
                MailError.PERMISSION_DENIED, RunningService.refusal(() -> change(frontEnd, eve)));
    }

    @Test
    void recordsNoLoginOrOperatorForProcessesThatDeliver() {
        assertEquals(Origin.UNKNOWN, change(lmtp, grant, OriginHeader.of(claim(CLIENT))));
        assertEquals(Origin.UNKNOWN, change(lmtp, OriginHeader.of(claim(CLIENT))));
        assertEquals(Origin.UNKNOWN, change(lmtp, OriginHeader.of(new Origin.Operator())));
        assertEquals(
                new Origin.Filter("s".repeat(32)),
                change(lmtp, session("s".repeat(500)), OriginHeader.of(new Origin.Filter(""))));
    }
}
