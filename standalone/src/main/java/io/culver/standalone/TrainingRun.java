package io.culver.standalone;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.runtime.Waits;
import io.culver.sample.MailGenerator;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.command.DemoAccident;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.standalone.server.WarmUp;
import io.culver.transfer.mail.SampleMail;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.commons.io.file.PathUtils;

/**
 * Starts a server and uses it as clients do, while the JVM records the classes and methods that it
 * needs. Later starts are faster with this record, the AOT cache (JEP 514).
 */
public final class TrainingRun {
    private static final int IMPORTED_MESSAGES = 20;
    private static final int COMMAND_MINUTES = 5;

    private TrainingRun() {}

    /**
     * Uses the server by IMAP and by operators' commands.
     *
     * @param arguments the seconds of load from clients, then the command line that starts {@link
     *     TrainingCommands}, which makes a separate record
     */
    public static void main(String[] arguments) throws IOException {
        Duration load = Duration.ofSeconds(Integer.parseInt(arguments[0]));
        List<String> commands = List.of(arguments).subList(1, arguments.length);
        Culver.prepare();
        var _ = Culver.run("serve", "--help");
        var _ = Culver.run("demo", "--help");
        Path data = Files.createTempDirectory("culver-training-");
        try {
            var pair = SelfSignedCertificate.in(data, Clock.systemUTC().instant());
            WarmUp.serve(
                    data,
                    settings(pair),
                    (account, server, administration) -> {
                        runCommands(commands, data, account);
                        fillAsDemo(server, pair, administration);
                        try (var remote = AdministrationClient.open(data)) {
                            TrainingLoad.run(WarmUp.address(server), remote, load);
                        }
                    });
        } finally {
            PathUtils.deleteDirectory(data);
        }
        System.exit(0); // threads of libraries may still run
    }

    private static Map<String, Object> settings(SelfSignedCertificate pair) {
        Map<String, Object> keys = new HashMap<>();
        keys.put("culver.store", "embedded");
        keys.put("culver.imap.tls-port", 0);
        keys.put("culver.imap.certificate", pair.certificate().toString());
        keys.put("culver.imap.key", pair.key().toString());
        for (String port : List.of("lmtp", "sieve", "http")) {
            keys.put("culver." + port + ".enabled", true);
            keys.put("culver." + port + ".port", 0);
        }
        return keys;
    }

    private static void fillAsDemo(
            CulverServer server, SelfSignedCertificate pair, AdministrationClient client) {
        var login = new LoginName("demo");
        client.addAccount(login, Secret.of("demo"));
        new SampleMail(client, login).fill();
        var accident = new DemoAccident(client, login);
        accident.happen(server, pair, "demo");
        var _ = accident.row();
    }

    private static void runCommands(List<String> commands, Path data, String account)
            throws IOException {
        var generator = new MailGenerator(new SplittableRandom(1));
        var mbox = new ByteArrayOutputStream();
        for (int i = 0; i < IMPORTED_MESSAGES; i++) {
            mbox.writeBytes("From ada Thu Jan  1 00:00:00 2026\n".getBytes(US_ASCII));
            mbox.writeBytes(generator.next().octets());
            mbox.writeBytes("\n\n".getBytes(US_ASCII));
        }
        Path file = Files.write(data.resolve("mbox"), mbox.toByteArray());
        List<String> command = new ArrayList<>(commands);
        command.addAll(List.of(data.toString(), account, file.toString()));
        Process process = new ProcessBuilder(command).inheritIO().start();
        Waits.within(Duration.ofMinutes(COMMAND_MINUTES), process::waitFor);
        process.destroyForcibly();
    }
}
