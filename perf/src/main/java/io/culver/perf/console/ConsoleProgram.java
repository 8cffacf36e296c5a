package io.culver.perf.console;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.domain.AddDomain;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.report.KeptResults;
import io.culver.perf.report.Machine;
import io.culver.perf.report.Samples;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.FreePort;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import io.culver.perf.server.TestAccount;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** {@code perf/console}: the first page of a long timeline, and of the table of a large domain. */
public final class ConsoleProgram {
    private static final String DOMAIN = "example.org";
    private static final String ADA = "ada@" + DOMAIN;
    private static final int MESSAGES = 100_000;
    private static final int CHANGES = 20_000;
    private static final int ACCOUNTS = 100_000;
    private static final int ROUNDS = 9;
    private static final int SERIES = 8;

    /** Changes of one device; each has another name, so that the timeline has many rows. */
    private static final int OF_DEVICE = 40;

    private final int port = FreePort.next().getPort();
    private final StringBuilder text = new StringBuilder();

    private ConsoleProgram() {}

    /**
     * Measures.
     *
     * @param arguments the root of the project, an empty directory, and optionally the checkout of
     *     another version, whose timeline is measured beside this one
     */
    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        var program = new ConsoleProgram();
        Path home = Path.of(arguments[0]);
        Machine.setting("perf/console")
                .forEach((key, value) ->
                        program.text.append("- **%s**: %s\n".formatted(key, value)));
        Path directory = Path.of(arguments[1]);
        if (arguments.length > 2) {
            program.compare(home, Path.of(arguments[2]), directory);
        } else {
            program.run(home, directory);
        }
        KeptResults.of(home, "perf/console").finish(program.text.toString());
    }

    private SiteProcess start(Path checkout, Path directory)
            throws IOException, InterruptedException {
        return new SiteProcess(
                CulverBuild.of(checkout),
                directory,
                new StoreSetting.Embedded(),
                Map.of("culver.http.enabled", true, "culver.http.port", port));
    }

    private static HttpClient browser() {
        return HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    }

    /**
     * The servers take turns, as the machine's speed varies. The last series shows compiled code.
     */
    private void compare(Path home, Path checkout, Path directory)
            throws IOException, InterruptedException {
        var other = new ConsoleProgram();
        try (var ours = start(home, directory);
                var theirs = other.start(checkout, directory);
                var browser = browser();
                var otherBrowser = browser()) {
            fill(theirs, directory);
            fill(ours, directory);
            logIn(browser);
            other.logIn(otherBrowser);
            report("\n| Series | This version | " + checkout.getFileName() + " |\n|---|--:|--:|\n");
            for (int series = 1; series <= SERIES; series++) {
                double[] millis = new double[ROUNDS];
                double[] others = new double[ROUNDS];
                for (int i = 0; i < ROUNDS; i++) {
                    millis[i] = millis(browser, "/timeline", "Next page");
                    others[i] = other.millis(otherBrowser, "/timeline", "Next page");
                }
                report(
                        String.format(
                                Locale.ROOT,
                                "| %d | %.0f ms | %.0f ms |\n",
                                series,
                                Samples.of(millis).median(),
                                Samples.of(others).median()));
            }
        }
    }

    private static void fill(SiteProcess server, Path directory)
            throws IOException, InterruptedException {
        server.addAccounts(List.of(ADA));
        Path mbox = directory.resolve("mail.mbox");
        if (Files.notExists(mbox)) {
            new BenchmarkMail(MailMixture.OLD).writeMbox(mbox, MESSAGES);
        }
        server.importMbox(ADA, mbox);
        change(server);
    }

    private void run(Path home, Path directory) throws IOException, InterruptedException {
        try (var server = start(home, directory);
                var browser = browser()) {
            fill(server, directory);
            server.addAccounts(
                    IntStream.range(1, ACCOUNTS)
                            .mapToObj(it -> "user" + it + "@" + DOMAIN)
                            .toList());
            Optional<QuotaAmount> none = Optional.empty();
            var domain = new DomainName(DOMAIN);
            server.run(new AddDomain(domain, Optional.empty(), none, none, none, none, none));
            server.run(
                    AddAdministrator.of(
                            new LoginName(ADA), List.of(domain), false, false, Optional.empty()));
            logIn(browser);
            measure(browser, "/preferences", "Log out");
            measure(browser, "/timeline", "Next page");
            measure(browser, "/timeline?q=the", "Get mail back");
            measure(browser, "/accounts", "100,000 accounts in all");
            measure(browser, "/attention", "Check further accounts");
        }
    }

    /** Each command is one entry of the log. The messages are spread over the whole mailbox. */
    private static void change(SiteProcess server) {
        for (int from = 0; from < CHANGES; from += OF_DEVICE) {
            try (ImapClient device = server.logIn(ADA)) {
                device.command("ID (\"name\" \"Device " + from + "\")").orThrow();
                device.command("SELECT INBOX").orThrow();
                for (int i = from; i < from + OF_DEVICE; i += 5) {
                    int uid = 1 + i * 4;
                    for (String it :
                            List.of(
                                    "STORE " + uid + " +FLAGS.SILENT (Later)",
                                    "MOVE " + (uid + 1) + " Trash",
                                    "MOVE " + (uid + 2) + " Archive",
                                    "STORE " + (uid + 3) + " +FLAGS.SILENT (\\Deleted)",
                                    "EXPUNGE " + (uid + 3))) {
                        device.command("UID " + it).orThrow();
                    }
                }
            }
        }
    }

    private void logIn(HttpClient browser) throws IOException, InterruptedException {
        String password = URLEncoder.encode(TestAccount.PASSWORD, StandardCharsets.UTF_8);
        var _ =
                browser.send(
                        request("/login?name=" + ADA + "&password=" + password)
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Sec-Fetch-Site", "same-origin");
    }

    private void measure(HttpClient browser, String path, String expected)
            throws IOException, InterruptedException {
        double[] millis = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            millis[i] = millis(browser, path, expected);
        }
        String line =
                String.format(
                        Locale.ROOT,
                        "- `%s`: %.0f ms the first time; median %.0f ms\n",
                        path,
                        millis[0],
                        Samples.of(millis).median());
        report(line);
    }

    private double millis(HttpClient browser, String path, String expected)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        HttpResponse<String> page =
                browser.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
        double millis = (System.nanoTime() - begun) / 1e6;
        if (page.statusCode() != 200 || !page.body().contains(expected)) {
            throw new IllegalStateException(
                    path + " returns " + page.statusCode() + " " + page.body());
        }
        return millis;
    }

    private void report(String line) {
        System.out.print(line);
        text.append(line);
    }
}
