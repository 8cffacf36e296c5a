package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real programs in front of Culver, with the configurations of {@code docs/operating/proxies.md}.
 */
@Proof
@Timeout(300)
class ProgramsInFrontIT {
    private static final Path ROUNDCUBE = Path.of("/var/lib/roundcube");
    private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");
    private static final Pattern KEY = Pattern.compile("(?m)^ {4}([\\w-]+): (.*)$");
    private static final Pattern TOKEN = Pattern.compile("name=\"_token\" value=\"(\\w+)\"");

    @TempDir private Path folder;
    private final int imaps = ReservedPort.next();
    private final int pop3s = ReservedPort.next();

    @Test
    void haproxyEndsTls() throws IOException, InterruptedException {
        String haproxy = Programs.require("haproxy");
        List<String> blocks = blocks("HAProxy");
        try (Backend backend = behindProxy(blocks.getLast())) {
            String file =
                    write("haproxy.cfg", "global\nmaxconn 50\n" + here(blocks.getFirst(), backend));
            try (var _ = Daemon.start(pop3s, haproxy, "-db", "-f", file)) {
                assertTellsClientsApart(backend);
            }
        }
    }

    @Test
    void nginxEndsTls() throws IOException, InterruptedException {
        String nginx = Programs.require("nginx");
        Path module = Path.of(nginx).resolveSibling("../lib/nginx/modules/ngx_mail_module.so");
        assumeTrue(Files.exists(module), "libnginx-mod-mail is not installed");
        List<String> blocks = blocks("nginx");
        String main =
                "load_module %s; daemon off; master_process off; pid pid; events {}\n"
                        .formatted(module);
        var scratch = new StringBuilder("http {");
        for (String use : List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) {
            scratch.append(use).append("_temp_path temp;");
        }
        try (Backend backend = behindProxy(blocks.getLast())) {
            String servers =
                    here(blocks.getFirst(), backend)
                            .replace("\nhttp {", scratch + "access_log off;");
            String file = write("nginx.conf", main + servers);
            try (var _ =
                    Daemon.start(
                            pop3s, nginx, "-e", "stderr", "-p", folder.toString(), "-c", file)) {
                assertTellsClientsApart(backend);
            }
        }
    }

    /**
     * With the default of trusted networks, which has the addresses of Roundcube and its clients.
     */
    @Test
    void roundcubeNamesItsClient() throws IOException, InterruptedException {
        assumeTrue(Files.exists(ROUNDCUBE), "Roundcube is not installed");
        String php = Programs.require("php");
        List<String> blocks = blocks("Roundcube");
        SelfSignedCertificate pair = SelfSignedCertificate.in(folder, Instant.now());
        Map<String, Object> keys = keys(blocks.getLast());
        keys.put("culver.imap.certificate", pair.certificate().toString());
        keys.put("culver.imap.key", pair.key().toString());
        int port = ReservedPort.next();
        try (var backend = new Backend(folder.resolve("culver"), keys)) {
            String first = "auto_prepend_file=" + installRoundcube(blocks, backend.server(), pair);
            String pages = ROUNDCUBE.resolve("public_html").toString();
            String sessions = "session.save_path=" + folder;
            try (var _ =
                    Daemon.start(
                            port,
                            php,
                            "-d",
                            first,
                            "-d",
                            sessions,
                            "-S",
                            "127.0.0.1:" + port,
                            "-t",
                            pages)) {
                backend.assertTellsApart(
                        "127.0.0.15",
                        "127.0.0.16",
                        (source, password) -> logsInByForm(port, source, password));
            }
        }
    }

    /** The fenced blocks of the manual's section with this heading. */
    private static List<String> blocks(String heading) throws IOException {
        String manual = Files.readString(Path.of("../docs/operating/proxies.md"));
        int start = manual.indexOf("### " + heading + "\n");
        String section = manual.substring(start, manual.indexOf("\n##", start));
        return BLOCK.matcher(section).results().map(it -> onLoopback(it.group(1))).toList();
    }

    private static String onLoopback(String block) {
        return block.replaceAll("10\\.0\\.0\\.[57]", "127.0.0.1");
    }

    private static Map<String, Object> keys(String yaml) {
        Map<String, Object> keys = new HashMap<>();
        KEY.matcher(yaml)
                .results()
                .forEach(it -> keys.put("culver.imap." + it.group(1), it.group(2)));
        return keys;
    }

    /** Only the proxy is trusted, as the clients are on loopback, too. */
    private Backend behindProxy(String yaml) throws IOException {
        Map<String, Object> keys = keys(yaml);
        keys.put("culver.pop3.enabled", true);
        keys.put("culver.limits.trusted-networks", "127.0.0.1");
        return new Backend(folder.resolve("culver"), keys);
    }

    /** A proxy's configuration with the ports and the certificate of this test. */
    private String here(String block, Backend backend) throws IOException, InterruptedException {
        CulverServer server = backend.server();
        Map<String, Integer> ports =
                Map.of(
                        "993", imaps,
                        "995", pop3s,
                        "9143", ReservedPort.next(),
                        "1143", server.frontend().orElseThrow().address().orElseThrow().getPort(),
                        "1110", server.pop3().orElseThrow().address().getPort());
        return Pattern.compile("\\b(" + String.join("|", ports.keySet()) + ")\\b")
                .matcher(block)
                .replaceAll(it -> String.valueOf(ports.get(it.group())))
                .replace("/etc/ssl/mail.pem", Daemon.certificateIn(folder).toString());
    }

    @CanIgnoreReturnValue
    private String write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }

    private void assertTellsClientsApart(Backend backend) throws IOException, InterruptedException {
        backend.assertTellsApart("127.0.0.11", "127.0.0.12", this::logsInByImap);
        backend.assertTellsApart("127.0.0.13", "127.0.0.14", this::logsInByPop3);
    }

    private static Socket connect(String source, int port) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.ofLiteral(source), 0);
    }

    private boolean logsInByImap(String source, String password) throws IOException {
        try (ImapClient client = ImapClient.over(connect(source, imaps))) {
            client.handshakeTrustingAll();
            assertTrue(client.read().startsWith("* OK"));
            return client.login("ada", password).isOk() && client.command("SELECT INBOX").isOk();
        }
    }

    private boolean logsInByPop3(String source, String password) throws IOException {
        try (var client = new LmtpClient(connect(source, pop3s))) {
            client.encrypt();
            client.play("S: +OK\nC: USER ada\nS: +OK\nC: PASS " + password);
            return client.reply().startsWith("+OK");
        }
    }

    /** Writes settings and plug-ins, and returns the script that makes Roundcube use them. */
    private String installRoundcube(
            List<String> blocks, CulverServer server, SelfSignedCertificate pair)
            throws IOException {
        write("plugins/client_address/client_address.php", blocks.getFirst());
        for (String required : List.of("plugins/filesystem_attachments", "plugins/jqueryui")) {
            Files.createSymbolicLink(folder.resolve(required), ROUNDCUBE.resolve(required));
        }
        int port = server.frontend().orElseThrow().tlsAddress().orElseThrow().getPort();
        String settings =
                """
                <?php
                $config['imap_host'] = 'ssl://127.0.0.1:%1$s';
                $config['imap_conn_options'] = ['ssl' => ['cafile' => '%2$s', 'verify_peer_name' => false]];
                $config['log_dir'] = $config['temp_dir'] = '%3$s';
                $config['db_dsnw'] = 'sqlite:///%3$s/roundcube.db';
                $config['des_key'] = 'twenty-four octets long.';
                """
                        .formatted(port, pair.certificate(), folder);
        write("config/config.inc.php", settings + blocks.get(1));
        for (String standard : List.of("config/defaults.inc.php", "config/mimetypes.php")) {
            Files.createSymbolicLink(folder.resolve(standard), ROUNDCUBE.resolve(standard));
        }
        return write(
                "first.php",
                "<?php define('RCMAIL_CONFIG_DIR', '%1$s/config'); define('RCUBE_PLUGINS_DIR', '%1$s/plugins/');"
                        .formatted(folder));
    }

    private boolean logsInByForm(int port, String source, String password)
            throws IOException, InterruptedException {
        String cookies = Files.createTempFile(folder, "cookies", "").toString();
        List<String> curl =
                new ArrayList<>(List.of(Programs.require("curl"), "-sS", "--noproxy", "*"));
        curl.addAll(List.of("--interface", source, "-b", cookies, "-c", cookies));
        curl.add("http://127.0.0.1:" + port + "/?_task=login");
        String form = Programs.run(0, "", curl);
        Matcher token = TOKEN.matcher(form);
        assertTrue(token.find(), form);
        String fields = "_action=login&_user=ada&_pass=" + password + "&_token=" + token.group(1);
        curl.addAll(
                List.of(
                        "-d",
                        fields,
                        "-o",
                        folder.resolve("page").toString(),
                        "-w",
                        "%{redirect_url}"));
        return Programs.run(0, "", curl).contains("_task=mail");
    }
}
