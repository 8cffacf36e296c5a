package io.culver.standalone.past;

import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A data directory with its ports, which an earlier version and this one can serve in turn. */
final class PastSite {
    final Path data;
    final InetSocketAddress imap =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), CulverProcess.freePort());

    private final int sitePort = CulverProcess.freePort();
    private final Path config;

    PastSite(Path folder, String name) throws IOException {
        this(folder, name, Map.of());
    }

    /** With further settings, whose keys lack {@code culver.}. */
    PastSite(Path folder, String name, Map<String, Object> settings) throws IOException {
        data = folder.resolve(name);
        String text =
                String.format(
                        Locale.ROOT,
                        """
                        culver:
                          data: %s
                          warm-up: false
                          imap: {port: %d, tls-port: 0, insecure-plaintext-login: true}
                          mailbox: {retention: 36500d}
                        """,
                        data,
                        imap.getPort());
        String further =
                settings.entrySet().stream()
                        .map(it -> "  %s: \"%s\"\n".formatted(it.getKey(), it.getValue()))
                        .collect(Collectors.joining());
        config = Files.writeString(folder.resolve(name + ".yml"), text + further);
    }

    /** A file that the version has written. */
    static Path recorded(EarlierVersion version, String name) {
        return Path.of("src", "test", "past", version.commit(), name).toAbsolutePath();
    }

    /** Whether {@code -Dpast=COMMIT} asks to write the version's files again. */
    static boolean isRewritten(EarlierVersion version) {
        return System.getProperty("past", "").contains(version.commit());
    }

    CulverProcess start() throws IOException, InterruptedException {
        return CulverProcess.start("serve", "--config=" + config, "--site-port=" + sitePort);
    }

    CulverProcess start(EarlierVersion version) throws IOException, InterruptedException {
        if (version.isBefore(EarlierVersion.FOURTH)) { // it has no standbys
            return CulverProcess.startIn(version.checkout(), "serve", "--config=" + config);
        }
        return CulverProcess.startIn(
                version.checkout(), "serve", "--config=" + config, "--site-port=" + sitePort);
    }

    /** Runs a command of this version, which must succeed. */
    String run(String... command) throws IOException, InterruptedException {
        return CulverProcess.run(here(command));
    }

    String run(EarlierVersion version, String... command) throws IOException, InterruptedException {
        return CulverProcess.runIn(version.checkout(), here(command));
    }

    private String[] here(String... command) {
        return Stream.concat(Stream.of(command), Stream.of("--data=" + data))
                .toArray(String[]::new);
    }

    /** Makes this site the standby of the other, by the commands of the version. */
    void follow(PastSite primary, EarlierVersion version) throws IOException, InterruptedException {
        // The first line is for the other site; those after it are for the operator.
        String invitation =
                primary.run(version, "site", "add", "north").lines().findFirst().orElseThrow();
        Path file = Files.writeString(data.resolveSibling("invitation"), invitation);
        run(version, "site", "follow", "127.0.0.1:" + primary.sitePort, "--invitation=" + file);
    }

    /** Waits until this standby has all that its primary has acknowledged so far. */
    void awaitAllChanges() throws IOException {
        Instant now = Instant.now();
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Eventually.eventually(() -> isComplete(administration.run(new ShowSite()), now));
        }
    }

    private static boolean isComplete(SiteStatus status, Instant time) {
        return status.leftOut() == 0 && status.complete().filter(time::isBefore).isPresent();
    }
}
