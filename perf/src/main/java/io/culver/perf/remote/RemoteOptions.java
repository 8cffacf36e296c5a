package io.culver.perf.remote;

import io.culver.perf.day.Mix;
import io.culver.perf.day.Servers;
import io.culver.perf.day.Trust;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The options of {@code perf/scale} for a running cluster. Null is an option that was not given.
 */
@Command(
        name = "perf/scale",
        sortOptions = false,
        separator = " ",
        usageHelpWidth = 110,
        customSynopsis = {
            "perf/scale --server URL,... --lmtp URL,... --data DIR [OPTION...]",
            "       perf/scale --prepare --data DIR --key FILE [--accounts N]",
            "       perf/scale --server URL,... --lmtp URL,... --key FILE [--part I/N] [OPTION...]",
            "       perf/scale --merge FILE... [--out DIR]",
            "       perf/scale --clean --data DIR --key FILE"
        },
        description =
                "Runs a provider's day against a running cluster: see docs/operating/load-test.md.")
final class RemoteOptions {
    private static final int ACCOUNTS = 1000;

    @Option(
            names = "--server",
            split = ",",
            paramLabel = "URL",
            description = "front ends: imaps://, imap:// (STARTTLS) or imap+plain://")
    List<String> imap = List.of();

    @Option(
            names = "--lmtp",
            split = ",",
            paramLabel = "URL",
            description = "lmtp:// (STARTTLS) or lmtp+plain://")
    List<String> lmtp = List.of();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "data directory of a mailbox node, to make and remove accounts")
    @Nullable Path data;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "the secret of the accounts (accounts.key in --out)")
    @Nullable Path key;

    @Option(names = "--accounts", paramLabel = "N", description = "accounts to make (1000)")
    @Nullable Integer accounts;

    @Option(names = "--messages", paramLabel = "N", description = "messages in each INBOX (1000)")
    int messages = 1000;

    @Option(
            names = "--connected",
            paramLabel = "PERCENT",
            description = "accounts with a mail program and phones (30)")
    int connected = 30;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "commands a second, of all parts (the accounts' busiest second)")
    @Nullable Double rate;

    @Option(
            names = "--raise",
            paramLabel = "PERCENT",
            description = "repeats the test with a rate that is so much higher, until it fails")
    @Nullable Integer raise;

    @Option(
            names = "--p99",
            paramLabel = "MS",
            description = "the 99th percentile above which the test fails (1000)")
    int p99 = 1000;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "load that is not timed (60)")
    int warmUp = 60;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "load that is timed (600)")
    int seconds = 600;

    @Option(
            names = "--authority",
            paramLabel = "FILE",
            description = "trusted authorities in PEM (those of the JDK)")
    @Nullable Path authority;

    @Option(
            names = "--name",
            paramLabel = "HOST",
            description = "the name in the servers' certificates (the host of each URL)")
    @Nullable String name;

    @Option(names = "--insecure", description = "accepts any certificate")
    boolean isInsecure;

    @Option(
            names = "--part",
            paramLabel = "I/N",
            description = "runs one of N parts, from 0, and prints its result for --merge")
    @Nullable String part;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "directory of the report (load-test)")
    Path out = Path.of("load-test");

    @Option(names = "--prepare", description = "only makes the accounts")
    boolean prepares;

    @Option(names = "--clean", description = "only removes the accounts")
    boolean cleans;

    @Option(
            names = "--merge",
            arity = "1..*",
            paramLabel = "FILE",
            description = "reports the outputs of all parts together")
    List<Path> merged = List.of();

    static RemoteOptions parse(List<String> arguments) {
        var options = new RemoteOptions();
        try {
            var _ = new CommandLine(options).parseArgs(arguments.toArray(String[]::new));
        } catch (CommandLine.ParameterException e) {
            throw new CannotRun(e.getMessage() + "; --server --help lists the options", e);
        }
        options.check();
        return options;
    }

    static String usage() {
        return new CommandLine(new RemoteOptions()).getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    private void check() {
        require(
                Stream.of(!imap.isEmpty(), prepares, cleans, !merged.isEmpty())
                                .filter(it -> it)
                                .count()
                        == 1,
                "give exactly one of --server, --prepare, --merge and --clean");
        require(data != null || !(prepares || cleans), "--prepare and --clean need --data");
        if (!imap.isEmpty()) {
            require(!lmtp.isEmpty(), "--server needs --lmtp, where mail is delivered");
            require(
                    data != null || key != null,
                    "--server needs --data to make accounts, or the --key of prepared ones");
            require(
                    data == null || part == null,
                    "--part runs on prepared accounts: give --key without --data");
            require(
                    data != null || accounts == null,
                    "--accounts belongs to --prepare: the key has their number");
        }
        require(
                !isInsecure || (authority == null && name == null),
                "--insecure excludes --authority and --name");
        within("--accounts", accounts(), 1, 10_000_000);
        within("--messages", messages, 0, 1_000_000);
        within("--connected", connected, 1, 100);
        within("--p99", p99, 1, 3_600_000);
        if (raise != null) {
            within("--raise", raise, 1, 1000);
            require(
                    !imap.isEmpty() && part().count() == 1,
                    "--raise needs --server, and runs in one part");
        }
        within("--warm-up", warmUp, 0, 86_400);
        within("--seconds", seconds, 1, 7 * 86_400);
        require(
                rate == null || (rate > 0 && rate <= 1_000_000),
                "--rate takes a number above 0, up to 1000000, not " + rate);
    }

    private static void within(String option, int value, int least, int most) {
        require(
                value >= least && value <= most,
                "%s takes a number from %s to %s, not %s".formatted(option, least, most, value));
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new CannotRun(message);
        }
    }

    int accounts() {
        return accounts == null ? ACCOUNTS : accounts;
    }

    Path keyFile() {
        return key == null ? out.resolve("accounts.key") : key;
    }

    Part part() {
        return part == null ? Part.WHOLE : Part.parse(part);
    }

    /** The commands a second of all parts together. */
    double rate(RunKey of) {
        return rate == null ? Mix.PROVIDER.busiestSecond(of.accounts()) : rate;
    }

    Servers servers() {
        return Servers.of(
                imap.stream().map(ServerUrl::imap).toList(),
                lmtp.stream().map(ServerUrl::lmtp).toList(),
                trust());
    }

    private Trust trust() {
        if (isInsecure) {
            return Trust.all();
        }
        try {
            Trust trust = authority == null ? Trust.system() : Trust.of(authority);
            return name == null ? trust : trust.named(name);
        } catch (IOException e) {
            throw new CannotRun("cannot read the authorities in " + authority + ": " + e, e);
        }
    }
}
