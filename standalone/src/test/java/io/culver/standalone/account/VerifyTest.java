package io.culver.standalone.account;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.standalone.Commands;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.storage.embedded.EmbeddedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver account verify}: its output and exit codes. */
@Tag("slow")
class VerifyTest {
    @TempDir private Path data;

    private void verifies(int exit, List<String> lines, String... options) {
        assertEquals(
                lines,
                Commands.run(exit, "account", "verify", "--data=" + data, options[0], options[1]));
    }

    @Test
    void reportsDamageAndExitsWithOne() throws IOException {
        Path message = data.resolve("one.eml");
        Files.writeString(message, "Subject: one\r\n\r\nHello.\r\n");
        AccountId account;
        try (CulverServer _ = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            account = Commands.addAccount(client, "ada");
            Commands.addAccount(client, "bob");
            int imported =
                    Culver.run("import", "--data=" + data, "--account=ada", message.toString());
            assertEquals(0, imported);
            verifies(
                    0,
                    List.of(
                            "ada: sound (14 entries, 1 messages)",
                            "bob: sound (12 entries, 0 messages)"),
                    "--all",
                    "--content");
        }
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(data.resolve("store")))) {
            EmailId email = new EmailId(1);
            MessageMeta meta =
                    store.messages()
                            .get(account, List.of(email))
                            .found()
                            .values()
                            .iterator()
                            .next()
                            .decode();
            Map<BlobId, Octets> found =
                    store.blobs().beginnings(account, Map.of(email, Blob.of(meta)));
            byte[] chunk = found.values().iterator().next().toArray();
            chunk[chunk.length - 1] ^= 1;
            store.messages()
                    .put(account, new NewContent(email, meta, Optional.of(Octets.wrap(chunk))));
        }
        try (CulverServer _ = Commands.serve(data)) {
            verifies(
                    1,
                    List.of(
                            "ada: message 1: A stored chunk of a message is damaged",
                            "ada: 1 differences (14 entries, 1 messages)"),
                    "--content",
                    "ada");
        }
    }
}
