package io.culver.node.admin.account;

import io.culver.accounts.directory.NameForms;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Topic;
import io.culver.runtime.Parallel;
import io.culver.transfer.InvalidInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Works through a file of accounts, many lines at once. The outcome is as if it took one line after
 * the other: two lines with the same name are never worked on together.
 */
final class FileRun implements AccountFile.Visitor {
    /** Errors that concern one line. After any other, the work ends. */
    private static final Set<MailError> OF_A_LINE =
            Set.of(
                    MailError.ALREADY_EXISTS,
                    MailError.CANNOT,
                    MailError.INVALID,
                    MailError.LIMIT,
                    MailError.NO_SUCH_ACCOUNT,
                    MailError.OVER_QUOTA,
                    MailError.PERMISSION_DENIED);

    private final Call<? extends Needs> on;
    private final Step step;
    private final Refusals refusals;
    private final long lines;
    private final Consumer<FileOutcome> progress;
    private final List<Supplier<Optional<Refusal>>> waiting = new ArrayList<>();
    private final Set<LoginName> waitingNames = new HashSet<>();

    /** The line before which progress was last reported. */
    private long reported;

    /** The objects that a run needs from its operation's topic. */
    interface Needs extends Topic {
        StoredFiles files();

        NameForms forms();

        Executor threads();
    }

    /** What is done with each account. Called by several threads at once. */
    interface Step {
        /** Refuses the line with a {@link MailException}. */
        void take(long line, NewAccount account);

        /**
         * Whether all earlier lines must be done before this one. Called in the order of the file.
         */
        default boolean mustWait(NewAccount account) {
            return false;
        }

        /** Whether it changes nothing, and so must remember all lines. */
        default boolean isPreview() {
            return false;
        }

        /** Called for each line that is refused after it was read. */
        void refused(LoginName account, String reason);
    }

    private FileRun(
            Call<? extends Needs> on,
            Step step,
            Refusals refusals,
            long lines,
            Consumer<FileOutcome> progress) {
        this.on = on;
        this.step = step;
        this.refusals = refusals;
        this.lines = lines;
        this.progress = progress;
    }

    /**
     * Fails with {@code INVALID} or {@code TOO_BIG}, before any step, if the file as a whole cannot
     * be read.
     *
     * @param domain of names without one
     */
    static FileOutcome run(
            Call<? extends Needs> on,
            StoredFile file,
            Optional<DomainSpelling> domain,
            Step step,
            Consumer<FileOutcome> progress) {
        try (var refusals = new Refusals(on)) {
            AccountFile accounts =
                    read(
                            on.topic().files(),
                            file,
                            domain,
                            step.isPreview() || !on.caller().isOperator());
            var run = new FileRun(on, step, refusals, accounts.lines(), progress);
            accounts.visit(run);
            run.takeWaiting();
            return refusals.finish(run.lines);
        } catch (InvalidInputException wrong) {
            throw new MailException(MailError.INVALID, String.valueOf(wrong.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static AccountFile read(
            StoredFiles files, StoredFile file, Optional<DomainSpelling> domain, boolean isLimited)
            throws IOException {
        StoredFiles.Entry entry = files.describe(file);
        String name = entry.name().isEmpty() ? "the file" : entry.name();
        if (isLimited && entry.size() > AccountFileLimits.OCTETS) {
            throw tooBig(name, (AccountFileLimits.OCTETS >> 20) + " MiB");
        }
        var accounts =
                AccountFile.of(
                        () -> files.open(file), name, domain.map(DomainSpelling::value).orElse(""));
        if (isLimited && accounts.lines() > AccountFileLimits.LINES) {
            throw tooBig(name, AccountFileLimits.LINES + " lines");
        }
        if (accounts.countRows() == 0) {
            throw new InvalidInputException("no accounts in " + name);
        }
        return accounts;
    }

    private static MailException tooBig(String name, String limit) {
        return new MailException(
                MailError.TOO_BIG,
                name + " has more than " + limit + ": divide it into several files");
    }

    @Override
    public void account(long line, NewAccount account) {
        NameForms forms = on.topic().forms();
        List<LoginName> names =
                Stream.concat(Stream.of(account.login()), account.aliases().stream())
                        .flatMap(it -> forms.of(it).stream())
                        .toList();
        makeRoom(line, step.mustWait(account) || !Collections.disjoint(waitingNames, names));
        waitingNames.addAll(names);
        waiting.add(() -> take(line, account));
    }

    @Override
    public void invalid(long line, String account, String reason) {
        makeRoom(line, false);
        var refusal = new Refusal(line, account, MailError.INVALID, reason);
        waiting.add(() -> Optional.of(refusal));
    }

    private void makeRoom(long line, boolean mustWait) {
        if (mustWait || waiting.size() == AccountFileLimits.AT_ONCE) {
            takeWaiting();
            if (line > reported + AccountFileLimits.AT_ONCE / 2) {
                reported = line;
                progress.accept(refusals.soFar(lines, line - 1));
            }
        }
    }

    private void takeWaiting() {
        Parallel.map(on.topic().threads(), waiting, Supplier::get)
                .forEach(it -> it.ifPresent(refusals::add));
        waiting.clear();
        waitingNames.clear();
    }

    private Optional<Refusal> take(long line, NewAccount account) {
        try {
            step.take(line, account);
            return Optional.empty();
        } catch (MailException e) {
            String reason = String.valueOf(e.getMessage());
            if (!OF_A_LINE.contains(e.error())) {
                throw e.withText(
                        "line " + line + ": " + reason + "; run the command again to continue");
            }
            step.refused(account.login(), reason);
            return Optional.of(new Refusal(line, account.login().value(), e.error(), reason));
        }
    }
}
