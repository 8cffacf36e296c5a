package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.model.Secret;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.storage.cassandra.AcceptedRisks;
import io.culver.storage.cassandra.CassandraAccess;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LoaderTest {
    private static final String PASSWORD = "it's $secret";
    private static final CassandraConfig CONFIG =
            CassandraConfig.of(List.of(InetSocketAddress.createUnresolved("node", 9042)), "dc")
                    .with(
                            new CassandraAccess(
                                    Optional.of(
                                            new CassandraAccess.Login(
                                                    "culver", () -> Secret.of(PASSWORD), false)),
                                    Optional.empty(),
                                    true,
                                    PrivateNetworks.loopback()),
                            new AcceptedRisks(false, false));

    @Test
    void thePasswordReachesTheLoaderButNotTheLineForTheNode()
            throws IOException, InterruptedException {
        Loader loader = Loader.of("echo", CONFIG);
        var node = new ClusterSurvey.Member(UUID.randomUUID(), "node", List.of());
        String line = new NodeCommands("NODE={} sh -c", "nodetool", "", 1).on(node, loader.line());

        assertFalse(line.contains("secret"), line);
        assertEquals(
                List.of("--no-progress --nodes node --port 9042 -u culver -pw " + PASSWORD),
                Shell.runOnNode("loading", line, loader.input(), Pattern.compile("(?!)"), _ -> {}));
    }

    @Test
    void aLoaderWithItsOwnLoginKeepsIt() {
        assertEquals(
                new Loader("load -u root -pw x --no-progress --nodes node --port 9042", ""),
                Loader.of("load -u root -pw x", CONFIG));
    }
}
