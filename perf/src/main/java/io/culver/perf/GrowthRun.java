package io.culver.perf;

import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.CommandCosts;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.report.Growth;
import io.culver.perf.report.GrowthPlot;
import io.culver.perf.report.Report;
import io.culver.perf.server.CulverProcess;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures how the cost of Culver's commands grows with messages and with mailboxes. */
final class GrowthRun implements Measurements {
    private static final String MESSAGES_PLOT = "growth-messages.svg";
    private static final String MAILBOXES_PLOT = "growth-mailboxes.svg";

    /** Messages of one file, as a million would need twice the room. */
    private static final int FILE = 100_000;

    private static final Duration TIME = Duration.ofHours(3);
    private static final List<Integer> MAILBOXES = List.of(10, 100, 1_000);

    private final BenchmarkServers creator;
    private final int messages;
    private final Path plots;
    private final Growth byMessages = new Growth("messages");
    private final Growth byMailboxes = new Growth("mailboxes");
    private final CulverProcess culver;
    private final Report report = new Report(); // only for its remarks
    private final Steps steps = new Steps(report, TIME);
    private int imported;

    /**
     * @param plots the directory for the plots
     */
    GrowthRun(BenchmarkServers creator, BenchmarkOptions options, Path plots) throws IOException {
        this.creator = creator;
        this.messages = options.messages();
        this.plots = plots;
        this.culver = creator.culver("culver_growth", "");
    }

    @Override
    public void measureAll(Runnable save) throws IOException, InterruptedException {
        culver.start();
        var mail = new BenchmarkMail(MailMixture.OLD);
        for (int size : List.of(messages / 100, messages / 10, messages)) {
            if (!importUntil(size, mail)) {
                break;
            }
            QuietMachine.await();
            steps.attempt(
                    size + " messages",
                    culver.name(),
                    () -> CommandCosts.ofMessages(culver, size, byMessages));
            save.run();
        }
        measureMailboxes(save);
        draw(byMessages, MESSAGES_PLOT);
        draw(byMailboxes, MAILBOXES_PLOT);
    }

    private void draw(Growth growth, String file) throws IOException {
        if (growth.isComparable()) {
            Files.writeString(plots.resolve(file), GrowthPlot.draw(growth));
        }
    }

    /** Returns false if it is too late for the next file. */
    private boolean importUntil(int size, BenchmarkMail mail)
            throws IOException, InterruptedException {
        while (imported < size) {
            if (steps.isTooLateFor("more than " + imported + " messages")) {
                return false;
            }
            int count = Math.min(size - imported, FILE);
            importFile(mail, count);
            imported += count;
        }
        return true;
    }

    private void importFile(BenchmarkMail mail, int count)
            throws IOException, InterruptedException {
        Path file = creator.directory().resolve("mail.mbox");
        mail.writeMbox(file, count);
        culver.importMbox(file);
        Files.delete(file);
    }

    private void measureMailboxes(Runnable save) {
        int created = 1; // INBOX
        for (int mailboxes : MAILBOXES) {
            try (ImapClient client = culver.login()) {
                while (created < mailboxes) {
                    client.command("CREATE " + mailbox(created)).orThrow();
                    created++;
                }
            }
            CommandCosts.ofMailboxes(culver, mailboxes, mailbox(1), byMailboxes);
            save.run();
        }
    }

    private static String mailbox(int number) {
        return "Growth-" + number;
    }

    @Override
    public String results(Map<String, String> setting) {
        String head =
                setting.entrySet().stream()
                        .map(it -> "- **" + it.getKey() + "**: " + it.getValue() + "\n")
                        .collect(Collectors.joining());
        String remarks =
                report.remarks().stream()
                        .map(it -> "\n- " + it + "\n")
                        .collect(Collectors.joining());
        return head
                + section(byMessages, MESSAGES_PLOT)
                + section(byMailboxes, MAILBOXES_PLOT)
                + remarks;
    }

    private static String section(Growth growth, String plot) {
        String image = growth.isComparable() ? "\n![Time of each command](" + plot + ")\n" : "";
        return image + "\n" + growth.table();
    }

    @Override
    public void close() {
        culver.close();
    }
}
