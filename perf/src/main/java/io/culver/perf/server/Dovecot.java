package io.culver.perf.server;

import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Dovecot 2.3 from Debian's package, with its own configuration and mail in mdbox format. Needs
 * root, because its processes run as the users that the package creates.
 */
public final class Dovecot implements MailServer {
    private static final Path PROGRAM = Path.of("/usr/sbin/dovecot");
    private static final Path XAPIAN =
            Path.of("/usr/lib/dovecot/modules/lib21_fts_xapian_plugin.so");
    private static final Path POP3 = Path.of("/usr/lib/dovecot/pop3");
    private static final Path LMTP = Path.of("/usr/lib/dovecot/lmtp");
    private static final Duration IMPORT = Duration.ofMinutes(30);
    private static final String MAIL_USER = "nobody";

    private final Path directory;
    private final Certificate certificate;
    private final Kind kind;
    private final InetSocketAddress plain = FreePort.next();
    private final InetSocketAddress tls = FreePort.next();
    private final InetSocketAddress pop3 = FreePort.next();
    private final InetSocketAddress lmtp = FreePort.next();

    /**
     * The settings that the plugin's manual recommends. They must come first, because later
     * settings add to this list of plugins.
     */
    private static final String FULL_TEXT_SEARCH =
            """
            mail_plugins = $mail_plugins fts fts_xapian
            plugin {
              fts = xapian
              fts_xapian = partial=3 full=20
              fts_autoindex = yes
              fts_enforced = yes
            }
            service indexer-worker {
              vsz_limit = 2G
            }
            """;

    /** What Culver prepares at delivery, and Dovecot by default only when a client asks for it. */
    private static final String PREPARATION =
            """
            mail_always_cache_fields = imap.envelope imap.bodystructure mime.parts body.snippet \
            date.sent hdr.date hdr.from hdr.to hdr.cc hdr.subject hdr.message-id hdr.references
            """;

    private static final String COMPRESSION =
            """
            mail_plugins = $mail_plugins zlib
            plugin {
              zlib_save = zstd
            }
            """;

    /** One process holds all connections that are in IDLE. */
    private static final String HIBERNATION =
            """
            imap_hibernate_timeout = 2s
            service imap-hibernate {
              unix_listener imap-hibernate {
                mode = 0666
              }
            }
            service imap {
              unix_listener imap-master {
                user = $default_internal_user
              }
            }
            """;

    /** Thousands of connections, and the library of {@link Syncs}. */
    private static final String PROCESSES =
            """
            default_client_limit = 10000
            default_vsz_limit = 2G
            import_environment = $import_environment LD_PRELOAD
            """;

    /** What Dovecot does with new mail and idle clients. */
    public enum Kind {
        PLAIN("Dovecot", ""),
        COMPRESSING("Dovecot with zstd", COMPRESSION),
        HIBERNATING("Dovecot with hibernation", HIBERNATION),
        INDEXED("Dovecot with Xapian", FULL_TEXT_SEARCH),
        PREPARING("Dovecot that prepares", PREPARATION);

        private final String shown;
        private final String settings;

        Kind(String shown, String settings) {
            this.shown = shown;
            this.settings = settings;
        }

        /** The server's name in results. */
        public String shown() {
            return shown;
        }
    }

    private Optional<Syncs> syncs = Optional.empty();
    private @Nullable ServerProcess process; // null while it is stopped

    /**
     * @param directory an empty directory for mail and logs; other users must be able to enter it
     */
    public Dovecot(Path directory, Certificate certificate, Kind kind) throws IOException {
        this.directory = directory;
        this.certificate = certificate;
        this.kind = kind;
    }

    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    static boolean hasFullTextSearch() {
        return Files.exists(XAPIAN);
    }

    @Override
    public String name() {
        return kind.shown;
    }

    @Override
    public boolean hasTextIndex() {
        return kind == Kind.INDEXED;
    }

    @Override
    public InetSocketAddress plain() {
        return plain;
    }

    @Override
    public InetSocketAddress tls() {
        return tls;
    }

    @Override
    public Optional<InetSocketAddress> lmtp() {
        return Files.exists(LMTP) ? Optional.of(lmtp) : Optional.empty();
    }

    /**
     * The address for POP3 without TLS; empty unless Debian's {@code dovecot-pop3d} is installed.
     */
    public Optional<InetSocketAddress> pop3() {
        return Files.exists(POP3) ? Optional.of(pop3) : Optional.empty();
    }

    @Override
    public void addAccounts(List<String> names) throws IOException {
        Files.write(
                users(),
                names.stream().map(name -> name + ":{PLAIN}*").toList(),
                StandardOpenOption.APPEND);
    }

    private Path users() {
        return directory.resolve("users");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        if (!Files.exists(configuration())) {
            install();
        }
        List<String> command = List.of(PROGRAM.toString(), "-F", "-c", configuration().toString());
        ServerProcess started =
                ServerProcess.start(
                        command,
                        syncs.map(Syncs::environment).orElse(Map.of()),
                        directory.resolve("dovecot.out"));
        process = started;
        started.await(this::greets);
    }

    private boolean greets() {
        try (ImapClient client = ImapClient.connect(plain)) {
            return client.read().startsWith("* OK");
        } catch (UncheckedIOException e) {
            return false; // not ready yet
        }
    }

    private void install() throws IOException {
        makeForMailUser(directory.resolve("mail"));
        makeForMailUser(importRoot());
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(users(), TestAccount.NAME + ":{PLAIN}" + TestAccount.PASSWORD + "\n");
        Files.writeString(
                configuration(),
                kind.settings
                        + PROCESSES
                        + configurationText()
                        + deliveryConfiguration()
                        + pop3Configuration());
    }

    private String pop3Configuration() {
        return pop3().isEmpty()
                ? ""
                : """
                protocols = $protocols pop3
                pop3_no_flag_updates = yes
                service pop3-login {
                  service_count = 0
                  inet_listener pop3 {
                    port = %s
                  }
                  inet_listener pop3s {
                    port = 0
                  }
                }
                """
                        .formatted(pop3.getPort());
    }

    private String deliveryConfiguration() {
        return lmtp().isEmpty()
                ? ""
                : """
                protocols = $protocols lmtp
                service lmtp {
                  inet_listener lmtp {
                    port = %s
                  }
                }
                """
                        .formatted(lmtp.getPort());
    }

    private static void makeForMailUser(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.setOwner(
                folder,
                folder.getFileSystem()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName(MAIL_USER));
    }

    /** An empty directory: Dovecot regards every file in it as a mailbox to import. */
    private Path importRoot() {
        return directory.resolve("import");
    }

    private Path configuration() {
        return directory.resolve("dovecot.conf");
    }

    /** The configuration, with limits high enough for thousands of connections of one user. */
    private String configurationText() {
        return """
        base_dir = @DIR@/run
        state_dir = @DIR@/state
        log_path = @DIR@/dovecot.log
        protocols = imap
        listen = 127.0.0.1
        ssl = yes
        ssl_cert = <@CERTIFICATE@
        ssl_key = <@KEY@
        disable_plaintext_auth = no
        mail_location = mdbox:@DIR@/mail/%u
        mail_max_userip_connections = 0
        passdb {
          driver = passwd-file
          args = @DIR@/users
        }
        userdb {
          driver = static
          args = uid=@USER@ gid=nogroup home=@DIR@/mail/%u
        }
        protocol imap {
          mail_plugins = $mail_plugins imap_zlib
        }
        service imap-login {
          service_count = 0
          client_limit = 10000
          inet_listener imap {
            port = @PORT@
          }
          inet_listener imaps {
            port = @TLS_PORT@
            ssl = yes
          }
        }
        service imap {
          process_limit = 10000
        }
        service anvil {
          client_limit = 30000
        }
        service auth {
          client_limit = 30000
        }
        """
                .replace("@DIR@", directory.toString())
                .replace("@CERTIFICATE@", certificate.chain().toString())
                .replace("@KEY@", certificate.key().toString())
                .replace("@USER@", MAIL_USER)
                .replace("@PORT@", Integer.toString(plain.getPort()))
                .replace("@TLS_PORT@", Integer.toString(tls.getPort()));
    }

    @Override
    public Syncs observe() throws IOException, InterruptedException {
        syncs = Optional.of(new Syncs(directory));
        return syncs.get();
    }

    @Override
    public Optional<Usage> usage() {
        return syncs.map(Objects.requireNonNull(process, "not running")::usage);
    }

    @Override
    public void stop() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    @Override
    public void importMbox(Path mbox) throws IOException, InterruptedException {
        String source = "mbox:" + importRoot() + ":INBOX=" + mbox + ":INDEX=MEMORY";
        doveadm("import", source, "", "ALL");
        if (kind == Kind.INDEXED) {
            doveadm("index", "INBOX");
        }
    }

    private void doveadm(String verb, String... arguments)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "doveadm",
                                "-c",
                                configuration().toString(),
                                verb,
                                "-u",
                                TestAccount.NAME));
        command.addAll(List.of(arguments));
        LocalCommands.run(command, directory.resolve("doveadm.log"), IMPORT);
    }

    @Override
    public long residentKibibytes() throws IOException {
        if (process == null) {
            throw new IllegalStateException("Dovecot is not running");
        }
        return process.memoryKibibytes();
    }

    @Override
    public MemoryUse heldMemory() throws IOException {
        return new MemoryUse(0, residentKibibytes());
    }

    @Override
    public void close() {
        stop();
    }
}
