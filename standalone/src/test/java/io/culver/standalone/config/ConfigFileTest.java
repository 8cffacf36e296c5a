package io.culver.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.NameForm;
import io.culver.model.NamespaceNames;
import io.culver.model.QuotaLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every key has a default and can be set. */
class ConfigFileTest {
    private static final ImapSettings DEFAULT_IMAP =
            new ImapSettings(
                    "127.0.0.1",
                    1143,
                    1993,
                    "",
                    "",
                    "",
                    false,
                    false,
                    true,
                    true,
                    false,
                    "",
                    "",
                    "",
                    10,
                    50,
                    Duration.ofMinutes(2),
                    "");

    private static final ServerSettings DEFAULT_SERVER =
            new ServerSettings("all", "embedded", "data", true, "127.0.0.0/8, ::1");

    private static final String ALL =
            """
            culver:
              role: mailbox
              store: cassandra
              data: /srv
              warm-up: false
              private-networks: 10.0.0.0/8
              imap: {address: "::1", port: 1, tls-port: 2, certificate: c, key: k, certificates: d, forward-secrecy-only: true, insecure-plaintext-login: true, literal-plus: false, unauthenticate: false, i18nlevel: true, proxy-protocol-from: "::2", tls-ended-by: "::3", client-address-from: "::4", drain-seconds: 5, drain-per-second: 7, heartbeat: 20s, hidden-capabilities: ID}
              lmtp:
                enabled: true
                address: l
                port: 9
                socket: s
                proxy-protocol-from: p
                tls-ended-by: t
                xclient-from: x
                reject-over-quota: true
                relay: r
                relay-authority: ra
              http: {enabled: true, address: ha, port: 443, certificate: hc, key: hk, trusted-proxies: tp, calls-per-second: 5, private-targets: pt,
                shortest-retention: 1d, longest-retention: 2d}
              holds: {four-eyes: false}
              setup: {imap: i, submission: s}
              console: {address: ca, notice-from: 3, notice-language: de, administrators-need-second-factor: true, client-id: ci,
                client-secret-file: cf, scope: cs, accept-provider-session: true, password-help: ph}
              jmap: {enabled: true, port: 444, url: ju, trusted-proxies: jp, connections: 5, connections-per-address: 6,
                recipients-per-hour: 7, push-contact: pc}
              pop3: {enabled: true, port: 110, tls-port: 995, uidl-format: "%u", hide-keyword: h, mark-seen: true}
              names: {separator: ".", prefix: INBOX., utf8: false, other-users: user., shared: public, explicit-inbox: false}
              sieve: {enabled: true, port: 25, before: b, after: a, redirect-sender: r, any-sender: true, notifications: 3, redirects: 9, actions: 10, million-steps: 11, body-mebibytes: 12, spam-header: s, spam-score-max: 7.5, virus-header: v, time-zone: z, addresses-per-hour: 13}
              auth: {enabled: true, address: au, port: 31, socket: as}
              lookup: {enabled: true, address: lo, port: 32, socket: ls}
              accounts: {default-domain: example.org, password-length: 12, hashing-cores: 3, remember-passwords: 2h}
              login: {mechanisms: PLAIN, acting-separator: "*", client-authority: a, certificate-attribute: CN}
              limits: {trusted-networks: "", connections-per-minute: 11, connections-before-login: 12, connections-per-user: 13, connections-per-user-and-address: 14, commands-per-second: 15, command-burst: 16, searches-per-user: 17, login-delay: 21s, login-delay-max: 22s, guesses-per-user: 23, guesses-per-address: 24, message-mebibytes: 18, messages-per-command: 19, messages-per-save: 20}
              mailbox: {address: a, port: 3, target: "t:3", join-time: 7s, handover-time: 8s, successor-time: 9s, retention: 12s, index-purge: 2s, attachment-keyword: true, swept-accounts-per-second: 4, scanned-messages: 5, account-heap-percent: 6, credential-keys: f, country-database: g, master-keys: m, encrypt-new-store: true}
              spam: {rspamd: r, password: p, password-file: f, command: c, timeout: 9s}
              expiry: {trash: 30d, junk: 14d}
              quota: {storage: 10G, messages: 5000, mailboxes: 100}
              search: {address: b, port: 4, name: n, target: "t:4", attachments: off, allow-unconfined-workers: true, memory-directory: m, indexing: lazy, open-indexes: 50, copies: never, copy-messages: 9, copy-delay: 3s, copy-mebibytes-per-second: 10, renewal-mebibytes-per-second: 11}
              oidc: {issuer: i, authority: a, audience: b, scope: c, acr: d, amr: e, user-claim: f, groups-claim: i, add-accounts: true, end-sessions: true, link-accounts: false, introspection: always, client-id: g, client-secret-file: h}
              ldap: {servers: s, start-tls: false, authority: a, bind-dn: b, password-file: c, base: d, filter: e, name-attribute: f, groups-attribute: g, add-accounts: true, has-all-users: false, id-attributes: h}
              services: {certificate: c, key: k, authority: a, accept-plaintext: true, insecure-plaintext: true}
              administration: {port: 5}
              site: {port: 7443, address: s, pause: 2s, history: 40d, mebibytes-per-second: 9}
              objects:
                endpoint: e
                bucket: b
                region: r
                access-key: a
                secret-key: s
                access-key-file: af
                secret-key-file: sf
                session-token-file: tf
                sts-endpoint: se
                role: ro
                identity-token-file: if
                authority: t
                path-style: false
                second:
                  {endpoint: e2, bucket: b2, region: r2, access-key: a2, secret-key: s2, access-key-file: af2,
                   secret-key-file: sf2, session-token-file: tf2, sts-endpoint: se2, role: ro2,
                   identity-token-file: if2, authority: t2, path-style: true}
                delete-rows: true
                single-copy: false
                keys: k
                mebibytes-per-second: 8
                early-kibibytes: 64
                after: 1s
                settle: 2s
                delete-after: 3s
                abandon: 4s
                keep: 5s
                audit: 6s
                round: 7s
              embedded: {cache-mebibytes: 6, scrub-interval: 3d}
              cassandra: {contact-points: "h:7", datacenter: d, keyspace: s, replication-factor: 3, username: u, password-file: p, authority: a, check-hosts: false, certificate: c, key: k, allow-periodic-sync: true, allow-several-datacenters: true, await-restore: true, encryption-delay: 4s}
              management: {enabled: true, address: m, port: 8, expected-processes: e}
              tracing: {endpoint: "http://c:4317", ratio: 0.5}
            """;

    private static final CassandraSettings CASSANDRA =
            new CassandraSettings(
                    "127.0.0.1:9042",
                    "datacenter1",
                    "culver",
                    0,
                    "",
                    "",
                    "",
                    true,
                    "",
                    "",
                    false,
                    false,
                    false);

    @TempDir private Path folder;

    private static Duration seconds(int seconds) {
        return Duration.ofSeconds(seconds);
    }

    @Test
    void defaultsBind() {
        try (Settings settings = Settings.of(Map.of())) {
            assertEquals(DEFAULT_SERVER, settings.server());
            assertEquals(DEFAULT_IMAP, settings.imap());
            assertEquals(
                    new LoginSettings("PLAIN, EXTERNAL, OAUTHBEARER, XOAUTH2", "", "", ""),
                    settings.login());
            assertEquals(
                    new LimitSettings(
                            "127.0.0.0/8, ::1", 120, 5000, 100, 40, 100, 1000, 2, 50, 0, 0),
                    settings.limits());
            assertEquals(new ThrottleSettings(seconds(2), seconds(15), 1, 20), settings.throttle());
            assertEquals(
                    new MailboxSettings(
                            "127.0.0.1",
                            7143,
                            "127.0.0.1:7143",
                            Duration.ofDays(14),
                            Duration.ofDays(14),
                            10,
                            2000,
                            25,
                            "",
                            "",
                            false),
                    settings.mailbox());
            assertEquals(QuotaLimits.NONE, settings.quota().limits());
            assertEquals(
                    new SearchSettings(
                            "127.0.0.1",
                            7144,
                            "",
                            "127.0.0.1:7144",
                            true,
                            false,
                            "/dev/shm",
                            "eager",
                            128,
                            "auto",
                            5_000,
                            Duration.ofMinutes(10),
                            32,
                            8),
                    settings.search());
            assertEquals(
                    new OidcSettings(
                            "", "", "", "", "", "", "email", "", false, true, true, "never", "",
                            ""),
                    settings.oidc());
            assertDefaultsOfLdap(settings);
            assertEquals(new ServicesSettings("", "", "", false, false), settings.services());
            assertEquals(new AdministrationSettings(0), settings.administration());
            assertEquals(new EmbeddedSettings(64, Duration.ofDays(7)), settings.embedded());
            assertEquals(CASSANDRA, settings.cassandra());
            assertEquals(
                    new ManagementSettings(false, "127.0.0.1", 8143, ""), settings.management());
            assertEquals(new TracingSettings("", 0.01), settings.tracing());
        }
    }

    @Test
    void keysOfLoginsAndLookupsBind() throws IOException {
        Path file = Files.writeString(folder.resolve("culver.yml"), ALL);
        try (Settings settings = Settings.of(ConfigFile.read(file))) {
            assertEquals(new AuthSettings(true, "au", 31, "as"), settings.auth());
            assertEquals(new LookupSettings(true, "lo", 32, "ls"), settings.lookup());
        }
    }

    @Test
    void defaultsOfDeliveryBind() {
        try (Settings settings = Settings.of(Map.of())) {
            assertEquals(
                    new LmtpSettings(false, "127.0.0.1", 1024, "", "", "", "", false, "", ""),
                    settings.lmtp());
            assertEquals(
                    new Pop3Settings(false, 1110, 1995, "%08Xu%08Xv", "", false), settings.pop3());
            assertEquals(new SieveSettings(false, 4190), settings.sieve());
        }
    }

    @Test
    void keysOfNamesMakeTheirForm() throws IOException {
        try (Settings settings = Settings.of(Map.of())) {
            assertEquals(NameForm.STANDARD, settings.names().form());
        }
        try (Settings settings =
                Settings.of(
                        ConfigFile.read(Files.writeString(folder.resolve("culver.yml"), ALL)))) {
            assertEquals(
                    new NameForm('.', "INBOX.", false, new NamespaceNames("user", "public", false)),
                    settings.names().form());
        }
        try (Settings settings = Settings.of(Map.of("culver.names.prefix", "INBOX."))) {
            assertEquals(
                    "culver.names: the prefix INBOX. must end with the separator /",
                    assertThrows(ConfigurationException.class, settings.names()::form)
                            .getMessage());
        }
    }

    @Test
    void keysOfSpamAndExpiryReachTheirPlaces() throws IOException {
        try (Settings settings =
                Settings.of(
                        ConfigFile.read(Files.writeString(folder.resolve("culver.yml"), ALL)))) {
            assertEquals(new SpamSettings("r", "p", "f", "c", seconds(9)), settings.spam());
            assertEquals(new ExpirySettings("30d", "14d"), settings.expiry());
        }
    }

    @Test
    void keysOfBucketsReachTheirPlaces() throws IOException {
        try (Settings settings =
                Settings.of(
                        ConfigFile.read(Files.writeString(folder.resolve("culver.yml"), ALL)))) {
            var first =
                    new FirstBucketSettings(
                            "e", "b", "r", "a", "s", "af", "sf", "tf", "se", "ro", "if", "t",
                            false);
            var second =
                    new SecondBucketSettings(
                            "e2", "b2", "r2", "a2", "s2", "af2", "sf2", "tf2", "se2", "ro2", "if2",
                            "t2", true);
            assertEquals(
                    new ObjectSettings(
                            first,
                            second,
                            true,
                            false,
                            "k",
                            8,
                            64,
                            seconds(1),
                            seconds(2),
                            seconds(3),
                            seconds(4),
                            seconds(5),
                            seconds(6),
                            seconds(7)),
                    settings.objects());
        }
    }

    private static void assertFrontEnds(Settings settings) {
        assertEquals(
                new ImapSettings(
                        "::1",
                        1,
                        2,
                        "c",
                        "k",
                        "d",
                        true,
                        true,
                        false,
                        false,
                        true,
                        "::2",
                        "::3",
                        "::4",
                        5,
                        7,
                        seconds(20),
                        "ID"),
                settings.imap());
        assertEquals(
                new LmtpSettings(true, "l", 9, "s", "p", "t", "x", true, "r", "ra"),
                settings.lmtp());
        assertEquals(
                new HttpSettings(
                        true,
                        "ha",
                        443,
                        "hc",
                        "hk",
                        "tp",
                        5,
                        "pt",
                        Duration.ofDays(1),
                        Duration.ofDays(2)),
                settings.http());
        assertEquals(
                new ConsoleSettings("ca", 3, "de", true, "ci", "cf", "cs", true, "ph"),
                settings.console());
        assertEquals(new HoldSettings(false), settings.holds());
        assertEquals(new JmapSettings(true, 444, "ju", "jp", 5, 6, 7, "pc"), settings.jmap());
        assertEquals(new Pop3Settings(true, 110, 995, "%u", "h", true), settings.pop3());
        assertEquals(new SieveSettings(true, 25), settings.sieve());
        assertEquals(
                new FilterSettings("b", "a", "r", true, 3, "s", 7.5, "v", 9, 10, 11, 12, "z", 13),
                settings.filters());
    }

    @Test
    void everyKeyCanBeSet() throws IOException {
        Map<String, Object> values =
                ConfigFile.read(Files.writeString(folder.resolve("culver.yml"), ALL));
        assertEquals(ConfigFile.defaults().keySet(), values.keySet());
        try (Settings settings = Settings.of(values)) {
            assertEquals(
                    new ServerSettings("mailbox", "cassandra", "/srv", false, "10.0.0.0/8"),
                    settings.server());
            assertFrontEnds(settings);
            assertEquals(
                    new AccountSettings("example.org", 12, 3, Duration.ofHours(2)),
                    settings.accounts());
            assertEquals(new LoginSettings("PLAIN", "*", "a", "CN"), settings.login());
            assertEquals(
                    new LimitSettings("", 11, 12, 13, 14, 15, 16, 17, 18, 19, 20),
                    settings.limits());
            assertEquals(
                    new ThrottleSettings(seconds(21), seconds(22), 23, 24), settings.throttle());
            assertEquals(
                    new MailboxSettings(
                            "a", 3, "t:3", seconds(12), seconds(2), 4, 5, 6, "f", "g", true),
                    settings.mailbox());
            assertEquals(new EncryptionSettings("m", "true", seconds(4)), settings.encryption());
            assertEquals(
                    new HandoverSettings(seconds(7), seconds(8), seconds(9)), settings.handover());
            assertEquals(new QuotaSettings("10G", "5000", "100"), settings.quota());
            assertSearch(settings);
            assertEquals(
                    new OidcSettings(
                            "i", "a", "b", "c", "d", "e", "f", "i", true, true, false, "always",
                            "g", "h"),
                    settings.oidc());
            assertEquals(
                    new LdapSettings(
                            "s", false, "a", "b", "c", "d", "e", "f", "g", true, false, "h"),
                    settings.ldap());
            assertEquals(new ServicesSettings("c", "k", "a", true, true), settings.services());
            assertEquals(new AdministrationSettings(5), settings.administration());
            assertEquals(
                    new SiteSettings("7443", "s", seconds(2), Duration.ofDays(40), 9),
                    settings.site());
            assertEquals(new EmbeddedSettings(6, Duration.ofDays(3)), settings.embedded());
            assertEquals(
                    new CassandraSettings(
                            "h:7", "d", "s", 3, "u", "p", "a", false, "c", "k", true, true, true),
                    settings.cassandra());
            assertEquals(new ManagementSettings(true, "m", 8, "e"), settings.management());
            assertEquals(new TracingSettings("http://c:4317", 0.5), settings.tracing());
        }
    }

    private static void assertSearch(Settings settings) {
        assertEquals(
                new SearchSettings(
                        "b",
                        4,
                        "n",
                        "t:4",
                        false,
                        true,
                        "m",
                        "lazy",
                        50,
                        "never",
                        9,
                        seconds(3),
                        10,
                        11),
                settings.search());
    }

    /** So a text search for a key finds the code that reads it. */
    @Test
    void aRecordReadsEachKeyByItsFullName() throws IOException {
        var sources = new StringBuilder();
        try (Stream<Path> files =
                Files.list(Path.of("src/main/java/io/culver/standalone/config"))) {
            for (Path file : files.toList()) {
                sources.append(Files.readString(file));
            }
        }
        for (String key : ConfigFile.defaults().keySet()) {
            assertTrue(sources.indexOf("@Property(name = \"" + key + "\")") >= 0, key);
        }
    }

    private static void assertDefaultsOfLdap(Settings settings) {
        assertEquals(
                new LdapSettings(
                        "",
                        true,
                        "",
                        "",
                        "",
                        "",
                        "(uid={user})",
                        "uid",
                        "",
                        false,
                        true,
                        "entryUUID,objectGUID,nsUniqueId"),
                settings.ldap());
    }
}
