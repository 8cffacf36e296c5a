package io.culver.standalone.whole;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.ChangeQuota;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.transcript.TranscriptHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs transcripts against a server process. */
public final class ProcessHost implements TranscriptHost {
    private static final Pattern NAME = Pattern.compile("\"/\" \"?([^\"]+?)\"?$");

    private final Path data;
    private final int port;
    private int accounts;

    /**
     * @param data the data directory of the process that has the mailboxes
     * @param port the IMAP port
     */
    public ProcessHost(Path data, int port) {
        this.data = data;
        this.port = port;
    }

    @Override
    public void newAccount() {
        accounts++;
        try (AdministrationClient client = AdministrationClient.open(data)) {
            client.addAccount(new LoginName(login()), Secret.of(CulverProcess.PASSWORD));
        }
        try (ImapClient client = connect()) {
            client.read();
            login(client);
            List<String> commands = new ArrayList<>();
            names(client.command("LIST \"\" *").orThrow().untagged()).stream()
                    .filter(name -> !name.equals("INBOX"))
                    .forEach(name -> commands.add("DELETE " + name));
            names(client.command("LSUB \"\" *").orThrow().untagged())
                    .forEach(name -> commands.add("UNSUBSCRIBE " + name));
            atOnce(client, commands);
        }
    }

    /** Sends all commands before it reads the first response. */
    private static void atOnce(ImapClient client, List<String> commands) {
        List<String> tags = commands.stream().map(_ -> client.nextTag()).toList();
        for (int i = 0; i < tags.size(); i++) {
            client.sendLine(tags.get(i) + " " + commands.get(i));
        }
        for (String tag : tags) {
            new Response(List.of(), client.readTo(tag, _ -> {})).orThrow();
        }
    }

    @Override
    public void limit(Map<String, Long> limits) {
        Function<String, Optional<QuotaAmount>> amount =
                resource ->
                        Optional.ofNullable(limits.get(resource))
                                .map(it -> new QuotaAmount(it.toString()));
        try (AdministrationClient client = AdministrationClient.open(data)) {
            client.run(
                    new ChangeQuota(
                            new LoginName(login()),
                            amount.apply("STORAGE"),
                            amount.apply("MESSAGE"),
                            amount.apply("MAILBOX")));
        }
    }

    private static List<String> names(List<ResponseLine> listed) {
        return listed.stream()
                .map(line -> NAME.matcher(line.text()))
                .filter(Matcher::find)
                .map(matcher -> matcher.group(1))
                .toList();
    }

    @Override
    public ImapClient connect() {
        return ImapClient.connect(CulverProcess.loopback(port));
    }

    @Override
    public void login(ImapClient client) {
        client.login(login(), CulverProcess.PASSWORD).orThrow();
    }

    private String login() {
        return "transcript" + port + "-" + accounts;
    }
}
