package io.culver.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.server.SelfSignedCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid settings: the command prints one line that says what to do, and exits with an error. */
@Tag("slow")
class BadSettingsTest {
    @TempDir private Path data;

    @Test
    void anUnknownKey() throws IOException {
        Path config = data.resolve("culver.yml");
        Files.writeString(config, "culver: {imap: {prot: 1}}");
        Commands.refuses("culver.imap.prot", "serve", "--config=" + config);
    }

    /** The text names the key, its value, and the values that are possible. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    limits: {connections-per-user: 0} | limits.connections-per-user is 0: give 1 or more
                    search: {open-indexes: 10001}     | search.open-indexes is 10001: give 1 to 10000
                    accounts: {hashing-cores: -1}     | accounts.hashing-cores is -1
                    accounts: {remember-passwords: 31d} | accounts.remember-passwords is out of range
                    accounts: {default-domain: "@x"}  | accounts.default-domain is @x: give a domain such as
                    imap: {port: https}               | imap.port is https: give a whole number
                    imap: {literal-plus: yess}        | imap.literal-plus is yess: give true or false
                    mailbox: {retention: 14 days}     | mailbox.retention is 14 days: give a time such as
                    mailbox: {retention: 14}          | mailbox.retention is 14: give a time such as
                    expiry: {trash: 0d}               | expiry.trash: not a number of days: 0d (give 1d to
                    private-networks: lan | private-networks: not a network: lan
                    lmtp: {relay: "localhost:25", relay-authority: x} | lmtp.relay-authority: cannot use authority x: no such file
                    spam: {rspamd: "localhost:11334"} | spam.rspamd: give the URL of Rspamd's controller
                    spam: {rspamd: "http://127.0.0.1", command: x}       | spam.command are both set
                    spam: {rspamd: "http://127.0.0.1", password-file: x} | spam.password-file: cannot read x
                    spam: {rspamd: "http://127.0.0.1", password: "ä"}    | spam.password: give one line of printable ASCII
                    spam: {command: "rspamc learn"}   | spam.command is rspamc learn: give the path of a program
                    spam: {timeout: 0s}               | spam.timeout is PT0S: give more than 0s
                    imap: {heartbeat: 30m} | imap.heartbeat must be 10s to 29m
                    imap: {hidden-capabilities: STARTTLS} | imap.hidden-capabilities has STARTTLS, which clients need
                    imap: {hidden-capabilities: IDEL} | imap.hidden-capabilities has IDEL, which is not announced
                    setup: {imap: "imaps://a"} | setup.submission is
                    quota: {storage: 20Gig}           | quota.storage: not a limit: 20Gig
                    oidc: {issuer: "http://login.org", audience: a} | oidc.issuer is http://login.org: it must begin with https://
                    oidc: {issuer: "https://login.org"}             | oidc.audience is empty: name the audience of tokens for Culver
                    ldap: {servers: "ldap://ldap.org", start-tls: false} | ldap: start-tls may be false only for loopback addresses
                    """)
    void aValueOutOfRange(String keys, String text) throws IOException {
        Path config = data.resolve("culver.yml");
        Files.writeString(config, "culver: {" + keys + "}");
        Commands.refuses(
                "culver." + text,
                "serve",
                "--config=" + config,
                "--data=" + data,
                "--store=memory",
                "--insecure-plaintext-login");
    }

    /** The text names the line. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "culver:\n  imap: {port: 1}\n  imap: {port: 2}\n",
                "culver:\n  imap:\n\tport: 1\n",
            })
    void aFileThatIsNoYaml(String text) throws IOException {
        Path config = data.resolve("culver.yml");
        Files.writeString(config, text);
        Commands.refuses("culver.yml is not valid YAML: line 3: ", "serve", "--config=" + config);
    }

    /** Beside a server with the same configuration, and without a trace. */
    @Test
    void aCheckFindsThemWithoutAServer() throws IOException {
        Path config = data.resolve("culver.yml");
        Files.writeString(config, "culver: {imap: {insecure-plaintext-login: true}}");
        Path store = data.resolve("store");
        String[] serve = {"serve", "--check", "--config=" + config, "--data=" + store};
        assertEquals(List.of("the configuration can be used"), Commands.run(0, serve));
        assertTrue(Files.notExists(store));
        Files.writeString(config, "culver: {imap: {port: 65536, insecure-plaintext-login: true}}");
        Commands.refuses("culver.imap.port: port 65536 does not exist", serve);
        Files.writeString(config, "culver: {cassandra: {contact-points: here}, store: cassandra}");
        Commands.refuses("culver.cassandra.contact-points is here", serve);
        String below = config.resolve("store").toString();
        Commands.refuses(
                "culver.data is " + below + ": " + config + " is no directory",
                "serve",
                "--check",
                "--data=" + below);
    }

    @Test
    void aCheckFindsACertificateWithoutItsKey() throws IOException {
        var standard = SelfSignedCertificate.in(data, Instant.now());
        Path others = Files.createDirectory(data.resolve("others"));
        Files.copy(standard.certificate(), others.resolve("ca.crt"));
        Files.copy(standard.certificate(), others.resolve("half.crt"));
        Path config = data.resolve("culver.yml");
        Files.writeString(config, "culver: {imap: {certificates: " + others + "}}");
        Commands.refuses(
                others.resolve("half.key") + " is missing",
                "serve",
                "--check",
                "--config=" + config,
                "--data=" + data,
                "--certificate=" + standard.certificate(),
                "--key=" + standard.key());
    }

    @Test
    void aCheckFindsAKeyWithoutItsCertificate() throws IOException {
        var standard = SelfSignedCertificate.in(data, Instant.now());
        Path others = Files.createDirectory(data.resolve("others"));
        Files.copy(standard.key(), others.resolve("pending.key"));
        Path config = data.resolve("culver.yml");
        Files.writeString(config, "culver: {imap: {certificates: " + others + "}}");
        Commands.refuses(
                "cannot use certificate " + others.resolve("pending.crt"),
                "serve",
                "--check",
                "--config=" + config,
                "--data=" + data,
                "--certificate=" + standard.certificate(),
                "--key=" + standard.key());
    }

    @Test
    void noCertificate() {
        Commands.refuses("--certificate", "serve", "--data=" + data, "--port=0");
    }

    @Test
    void aKeyOfAnotherCertificate() throws IOException {
        Path one = Files.createDirectory(data.resolve("one"));
        Path two = Files.createDirectory(data.resolve("two"));
        Path certificate = SelfSignedCertificate.in(one, Instant.now()).certificate();
        Path key = SelfSignedCertificate.in(two, Instant.now()).key();
        Commands.refuses(
                "cannot use certificate " + certificate + " with key " + key + ": ",
                "serve",
                "--data=" + data,
                "--store=memory",
                "--certificate=" + certificate,
                "--key=" + key);
    }

    @Test
    void onlyCertificatesForServerNames() throws IOException {
        Path config = data.resolve("culver.yml");
        Files.writeString(config, "culver: {imap: {certificates: " + data + "}}");
        Commands.refuses(
                "only culver.imap.certificates is set",
                "serve",
                "--config=" + config,
                "--data=" + data);
    }

    @Test
    void insecureLoginBeyondLoopback() {
        Commands.refuses(
                "loopback",
                "serve",
                "--data=" + data,
                "--address=0.0.0.0",
                "--insecure-plaintext-login");
    }

    @Test
    void aPortInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Commands.refuses(
                    taken.getLocalPort() + ": Address already in use",
                    "serve",
                    "--data=" + data,
                    "--port=" + taken.getLocalPort(),
                    "--insecure-plaintext-login");
        }
    }

    @Test
    void aManagementPortInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path config = data.resolve("culver.yml");
            int port = taken.getLocalPort();
            Files.writeString(config, "culver: {management: {enabled: true, port: " + port + "}}");
            Commands.refuses(
                    "culver.management.port: Cannot listen on 127.0.0.1:"
                            + port
                            + ": Address already in use",
                    "serve",
                    "--config=" + config,
                    "--data=" + data,
                    "--port=0",
                    "--insecure-plaintext-login");
        }
    }

    @Test
    void aDataDirectoryThatIsAFile() throws IOException {
        Path file = data.resolve("file");
        Files.writeString(file, "x");
        Commands.refuses(file.toString(), "serve", "--data=" + file, "--insecure-plaintext-login");
    }

    @Test
    void noRunningService() {
        Commands.refuses("no running Culver", "account", "list", "--data=" + data);
    }

    @Test
    void aRoleThatDoesNotExist() {
        Commands.refuses("frontend-imap", "serve", "--data=" + data, "--role=frontend");
    }

    @Test
    void aCheckNeedsCassandrasPasswordOnlyInRolesThatOpenTheStore() throws IOException {
        Path config =
                Files.writeString(
                        data.resolve("culver.yml"),
                        "culver: {store: cassandra, cassandra: {username: culver}}");
        String[] serve = {
            "serve", "--check", "--config=" + config, "--data=" + data, "--role=search"
        };
        assertEquals(List.of("the configuration can be used"), Commands.run(0, serve));
        serve[4] = "--role=mailbox";
        Commands.refuses("password-file", serve);
    }
}
