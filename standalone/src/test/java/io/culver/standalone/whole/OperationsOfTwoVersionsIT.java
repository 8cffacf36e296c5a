package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command lines of the last release and of this version each command the other's server. */
@Proof
class OperationsOfTwoVersionsIT {
    @TempDir private Path folder;

    @Test
    void workOnOneStore() throws IOException, InterruptedException {
        EarlierVersion version = EarlierVersion.last();
        Path data = folder.resolve("operations");
        String port = "--port=" + CulverProcess.freePort();
        String[] serve = {"serve", "--data=" + data, port, "--insecure-plaintext-login"};
        try (var server = CulverProcess.startIn(version.checkout(), serve);
                AdministrationClient client = AdministrationClient.open(data)) {
            client.run(AddAccounts.of(new LoginName("ada"), Secret.of("first")));
            assertTrue(client.run(new ShowCluster()).store().responds());
            server.stop();
        }
        try (var _ = CulverProcess.start(serve)) {
            assertEquals(List.of("ada"), runEarlier(version, data, "account", "list"));
            runEarlier(version, data, "administrator", "add", "boss");
            assertTrue(
                    runEarlier(version, data, "cluster", "status")
                            .contains("store embedded: responds"));
        }
        try (var _ = CulverProcess.startIn(version.checkout(), serve)) {
            assertTrue(
                    runEarlier(version, data, "administrator", "list").getFirst().contains("boss"));
        }
    }

    private static List<String> runEarlier(EarlierVersion version, Path data, String... command)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(command));
        words.add("--data=" + data);
        return CulverProcess.runIn(version.checkout(), words.toArray(String[]::new))
                .lines()
                .toList();
    }
}
