package io.culver.standalone.whole;

import static io.culver.standalone.whole.CulverProcess.ACCOUNT;
import static io.culver.standalone.whole.CulverProcess.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.proto.mailbox.v1.AddAppPasswordRequest;
import io.culver.proto.mailbox.v1.ListAppPasswordsRequest;
import io.culver.proto.mailbox.v1.LoginAdministrationGrpc;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.AuthClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.LookupClient;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An MTA's questions and restricted app passwords, with a mailbox node of version 0.2. */
@Proof
@Timeout(900)
class MixedSendersIT {
    @TempDir private Path folder;

    private final int port = CulverProcess.freePort();

    @Test
    void anEarlierNodeLetsNobodySendAndAddsNoRestrictedPassword() throws Exception {
        Path data = folder.resolve("mailbox");
        Path config =
                Files.writeString(
                        folder.resolve("culver.yml"),
                        "culver: {store: memory, warm-up: false, data: \"%s\", mailbox: {port: %s, target: \"127.0.0.1:%2$s\"}, search: {target: \"127.0.0.1:%s\"}}"
                                .formatted(data, port, CulverProcess.freePort()));
        try (CulverProcess _ =
                        CulverProcess.startIn(
                                EarlierVersion.SECOND.checkout(),
                                "serve",
                                "--role=mailbox",
                                "--config=" + config,
                                "--account=" + ACCOUNT,
                                "--password=" + PASSWORD);
                CulverServer lmtp = startLmtp();
                var mta = new AuthClient(lmtp.auth().orElseThrow(), 2);
                var postfix = new LookupClient(lmtp.lookup().orElseThrow());
                var administration = AdministrationClient.open(data)) {
            assertTrue(
                    mta.ask(AuthClient.plain(1, "192.0.2.1", ACCOUNT, PASSWORD))
                            .contains("code=temp_fail"));
            assertEquals("OK " + ACCOUNT, postfix.find("recipients", ACCOUNT));
            assertTrue(postfix.find("senders", ACCOUNT).startsWith("TEMP "));
            assertEquals("action=DUNNO", postfix.policy(ACCOUNT, "0"));

            var calls = LoginAdministrationGrpc.newBlockingStub(administration.channel());
            var request =
                    AddAppPasswordRequest.newBuilder()
                            .setLogin(ACCOUNT)
                            .setName("printer")
                            .setSendOnly(true)
                            .build();
            var refusal =
                    assertThrows(
                            StatusRuntimeException.class,
                            () -> calls.addRestrictedAppPassword(request));
            assertEquals(Status.Code.UNIMPLEMENTED, refusal.getStatus().getCode());
            assertEquals(
                    List.of(),
                    calls.listAppPasswords(
                                    ListAppPasswordsRequest.newBuilder().setLogin(ACCOUNT).build())
                            .getPasswordsList());
        }
    }

    private CulverServer startLmtp() throws IOException {
        return CulverServer.start(
                Settings.of(
                        Map.of(
                                "culver.role",
                                "lmtp",
                                "culver.warm-up",
                                false,
                                "culver.data",
                                folder.resolve("lmtp").toString(),
                                "culver.mailbox.target",
                                "127.0.0.1:" + port,
                                "culver.lmtp.port",
                                0,
                                "culver.auth.enabled",
                                true,
                                "culver.auth.port",
                                0,
                                "culver.lookup.enabled",
                                true,
                                "culver.lookup.port",
                                0)));
    }
}
