package io.culver.perf.remote;

import io.culver.perf.day.People;
import io.culver.perf.day.Servers;
import io.culver.perf.day.Setback;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * {@code perf/scale} with {@code --server}, {@code --prepare}, {@code --merge} or {@code --clean}.
 */
public final class RemoteProgram {
    private static final Set<String> OPTIONS =
            Set.of("--server", "--prepare", "--merge", "--clean");
    private static final int FAILED = 1;
    private static final int CANNOT_RUN = 2;
    private static final int STOPPED = 143;

    private final RemoteOptions options;
    private final PrintStream out;
    private final Ticker ticker;

    private RemoteProgram(RemoteOptions options, PrintStream out, Ticker ticker) {
        this.options = options;
        this.out = out;
        this.ticker = ticker;
    }

    /** Whether these options of {@code perf/scale} are meant for this program. */
    public static boolean isAskedFor(List<String> arguments) {
        return arguments.stream().anyMatch(OPTIONS::contains);
    }

    /**
     * Exits with 1 after refusals, slow responses or missing mail, and with 2 if the test cannot
     * run. After SIGTERM or SIGINT, it first removes the accounts that it has made.
     */
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        Thread main = Thread.currentThread();
        var ended = new Semaphore(0);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            main.interrupt();
                            ended.acquireUninterruptibly();
                        }));
        int status;
        try {
            status = run(List.of(arguments), System.out, System.err);
        } finally {
            ended.release();
        }
        System.exit(status);
    }

    /** Returns the exit status. An interrupt stops the run. */
    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        if (arguments.contains("--help")) {
            out.print(RemoteOptions.usage());
            return 0;
        }
        try {
            return new RemoteProgram(RemoteOptions.parse(arguments), out, new Ticker(err)).run();
        } catch (CannotRun e) {
            err.println("perf/scale: " + e.getMessage());
            return CANNOT_RUN;
        } catch (IOException e) {
            err.println("perf/scale: cannot write a file: " + e);
            return CANNOT_RUN;
        } catch (InterruptedException _) {
            err.println("perf/scale: stopped");
            return STOPPED;
        }
    }

    private int run() throws IOException, InterruptedException {
        if (!options.merged.isEmpty()) {
            return report(ResultLines.read(options.merged));
        }
        if (options.cleans) {
            remove(RunKey.read(options.keyFile()));
            return 0;
        }
        if (options.prepares) {
            var _ = prepare();
            ticker.say("the accounts exist; their key is " + options.keyFile());
            return 0;
        }
        Servers servers = options.servers();
        var _ = options.part();
        try {
            servers.check();
        } catch (Setback e) {
            String hint =
                    String.valueOf(e.getMessage()).startsWith("TLS")
                            ? "; see --authority and --name"
                            : "";
            throw new CannotRun(e.getMessage() + hint, e);
        }
        if (options.part == null) {
            Files.createDirectories(options.out); // fails now rather than after the day
        }
        if (options.data == null) {
            return drive(servers, RunKey.read(options.keyFile()));
        }
        RunKey key = prepare();
        try {
            return drive(servers, key);
        } finally {
            remove(key);
        }
    }

    /** Makes all accounts or none. The key is written first, so that it survives a crash. */
    private RunKey prepare() throws IOException, InterruptedException {
        accounts().check();
        RunKey key = RunKey.create(options.keyFile(), options.accounts());
        try {
            accounts().make(key);
            return key;
        } catch (InterruptedException | RuntimeException e) {
            remove(key);
            throw e;
        }
    }

    private void remove(RunKey key) throws IOException {
        String advice = "perf/scale --clean --data " + options.data + " --key " + options.keyFile();
        try {
            accounts().remove(key);
        } catch (CannotRun e) {
            throw new CannotRun(e.getMessage() + "; try again with " + advice, e);
        } catch (InterruptedException | IllegalStateException e) {
            throw new CannotRun("accounts are left; remove them with " + advice, e);
        }
        Files.delete(options.keyFile());
    }

    private LoadAccounts accounts() {
        return new LoadAccounts(Objects.requireNonNull(options.data), ticker);
    }

    private int drive(Servers servers, RunKey key) throws IOException, InterruptedException {
        var run = new PartRun(options, servers, key, ticker);
        People people = run.fill();
        if (options.raise != null) {
            return raise(run, people, options.rate(key), 1 + options.raise / 100.0);
        }
        PartResult result = run.run(people, options.rate(key));
        if (options.part == null) {
            return report(List.of(result));
        }
        var report = new LoadReport(List.of(result), options.p99);
        out.print(report.text() + "\n" + ResultLines.write(result));
        return report.hasPassed() ? 0 : FAILED;
    }

    /**
     * Each rate is a whole test, so that no backlog of one counts for the next. Passes if the first
     * rate holds.
     */
    private int raise(PartRun run, People people, double first, double factor)
            throws IOException, InterruptedException {
        double held = 0;
        for (double rate = first; ; rate *= factor) {
            var report = new LoadReport(List.of(run.run(people, rate)), options.p99);
            out.printf(
                    Locale.ROOT,
                    "%,.1f commands a second: %s, 99th percentile %,.1f ms%n",
                    rate,
                    report.hasPassed() ? "held" : "FAILED",
                    report.p99());
            if (!report.hasPassed()) {
                out.print("\n" + report.text() + "\n");
                if (options.part == null) {
                    ticker.say("the report of the last rate is " + report.write(options.out));
                }
                out.println(
                        held == 0
                                ? "No rate held: begin with a lower --rate."
                                : String.format(
                                        Locale.ROOT,
                                        "The highest rate that held: %,.1f commands a second",
                                        held));
                return held == 0 || report.hasLostMail() ? FAILED : 0;
            }
            held = rate;
        }
    }

    private int report(List<PartResult> parts) throws IOException {
        var report = new LoadReport(parts, options.p99);
        out.print(report.text());
        Path file = report.write(options.out);
        ticker.say("the report with plots is " + file);
        return report.hasPassed() ? 0 : FAILED;
    }
}
