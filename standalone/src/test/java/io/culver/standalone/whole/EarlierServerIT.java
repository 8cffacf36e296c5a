package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.AddAccounts;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.command.ErrorText;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server before 0.3 runs no operations, and the command line says so. */
@Proof
class EarlierServerIT {
    @TempDir private Path folder;

    @ParameterizedTest
    @EnumSource(to = "SECOND")
    void refusesOperationsAndImports(EarlierVersion version)
            throws IOException, InterruptedException {
        Path data = folder.resolve("server");
        String port = "--port=" + CulverProcess.freePort();
        try (var _ =
                        CulverProcess.startIn(
                                version.checkout(),
                                "serve",
                                "--data=" + data,
                                port,
                                "--insecure-plaintext-login");
                AdministrationClient client = AdministrationClient.open(data)) {
            var add = AddAccounts.of(new LoginName("ada"), Secret.of("first"));
            assertEquals(
                    "the running Culver is an earlier version without this command: upgrade it",
                    ErrorText.of(assertThrows(RuntimeException.class, () -> client.run(add))));
            assertEquals(
                    1, Culver.run("account", "add", "ada", "--password=first", "--data=" + data));

            client.addAccount(new LoginName("ada"), Secret.of("first"));
            Path mail = Files.writeString(folder.resolve("hello.eml"), "Subject: hello\r\n\r\n");
            assertEquals(
                    1, Culver.run("import", "--account=ada", mail.toString(), "--data=" + data));
        }
    }
}
