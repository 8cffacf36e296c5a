package io.culver.faults.gray;

import io.culver.faults.gray.ldap.OneUserDirectory;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The systems beside a {@link GrayCluster}, except Cassandra. Each is behind a link of its own. */
final class Outside implements AutoCloseable {
    static final String LDAP_USER = "listed@example.org";

    private final FakeS3 first = new FakeS3();
    private final FakeS3 second = new FakeS3();
    private final SmtpSink relay = new SmtpSink(0);
    private final WebhookServer webhook = new WebhookServer((_, _) -> 204).start();
    private final OneUserDirectory ldap = new OneUserDirectory(LDAP_USER, GrayCluster.PASSWORD);
    private final Map<String, GrayLink> links = new HashMap<>();

    Outside() throws IOException {
        link("bucket-1", first.endpoint().getPort());
        link("bucket-2", second.endpoint().getPort());
        link("relay", relay.address().getPort());
        link("webhook", webhook.address().getPort());
        link("ldap", ldap.port());
    }

    private void link(String name, int port) throws IOException {
        links.put(
                name,
                GrayLink.before(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
    }

    Map<String, GrayLink> links() {
        return links;
    }

    String address(String name) {
        return Objects.requireNonNull(links.get(name), name).address();
    }

    /** Keys below {@code culver}. Mail moves to the buckets only by command, and then at once. */
    Map<String, Object> settings() {
        Map<String, Object> keys = new HashMap<>(first.settings("objects"));
        keys.putAll(second.settings("objects.second"));
        keys.put("objects.endpoint", "http://" + address("bucket-1"));
        keys.put("objects.second.endpoint", "http://" + address("bucket-2"));
        Stream.of("after", "settle", "delete-after").forEach(it -> keys.put("objects." + it, "0s"));
        keys.put("objects.delete-rows", true);
        keys.put("objects.round", "1d");
        keys.put("lmtp.relay", address("relay"));
        keys.put("http.private-targets", "127.0.0.1");
        keys.put("ldap.servers", "ldap://" + address("ldap"));
        keys.put("ldap.start-tls", false);
        keys.put("ldap.base", OneUserDirectory.BASE);
        keys.put("ldap.add-accounts", true);
        return keys;
    }

    @Override
    public void close() throws IOException {
        ldap.close();
        webhook.close();
        relay.close();
        first.close();
        second.close();
    }
}
