package io.culver.node.admin.direct;

import static io.culver.mailbox.grpc.RunningService.mail;
import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.node.admin.upkeep.Verified;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.proto.IdCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code account verify} checks metadata always, and octets on request. */
class VerifyAccountTest {
    @TempDir private Path folder;
    private AdministeredService running;

    @BeforeEach
    void start() throws Exception {
        running = new AdministeredService(folder);
        running.append("INBOX", mail("one"), mail("two"), new byte[300_000]);
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private Verified verify(boolean withContent) throws IOException {
        return verify("ada@example.org", withContent);
    }

    private Verified verify(String login, boolean withContent) throws IOException {
        return running.run(
                new VerifyAccounts(Optional.of(new LoginName(login)), false, withContent));
    }

    private static List<String> differences(Verified result) {
        return result.examples().stream().map(Verified.Difference::text).toList();
    }

    private AccountId account() {
        return IdCodec.accountId(running.account);
    }

    private MessageMeta meta(long email) {
        EmailId id = new EmailId(email);
        return running.store.messages().get(account(), List.of(id)).found().values().stream()
                .findFirst()
                .orElseThrow()
                .decode();
    }

    @Test
    void findsNothingInAnIntactAccount() throws IOException {
        Verified result = verify(true);

        assertEquals(List.of(), differences(result));
        assertEquals(3, result.messages());
        assertEquals(14, result.latest().orElseThrow().entries());
    }

    @Test
    void findsMissingAndMismatchedMetadata() throws Exception {
        MessageMeta other = meta(1);
        running.store.messages().delete(account(), new EmailId(2));
        running.store.messages().put(account(), new EmailId(3), other);

        assertEquals(
                List.of("message 2: missing", "message 3: size differs from the log"),
                differences(verify(false)));
        assertEquals(2, running.meters.get("culver_content_damages_total").counter().count());
        running.append("INBOX", mail("the account accepts changes"));
    }

    @Test
    void findsOctetsThatAreDamagedOrMissing() throws IOException {
        BlobId small = meta(2).blob();
        byte[] chunk = running.store.blobs().getUnencrypted(small, 0).toArray();
        chunk[chunk.length - 1] ^= 1;
        running.store.blobs().putUnencrypted(small, 0, Octets.wrap(chunk));
        running.store.blobs().delete(meta(3).blob(), 2);

        assertEquals(List.of(), differences(verify(false)));
        assertEquals(
                List.of(
                        "message 2: A stored chunk of a message is damaged",
                        "message 3: The message no longer exists"),
                differences(verify(true)));
    }

    @Test
    void refusesAnUnknownLoginName() {
        assertEquals(MailError.NO_SUCH_ACCOUNT, refusal(() -> verify("bob", false)));
    }
}
