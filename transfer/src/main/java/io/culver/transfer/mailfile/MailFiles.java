package io.culver.transfer.mailfile;

import io.culver.model.DataSize;
import io.culver.transfer.mailfile.tree.Faults;
import io.culver.transfer.mailfile.tree.FileTree;
import io.culver.transfer.mailfile.tree.NameCharset;
import io.culver.transfer.mailfile.tree.Origin;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/** Reads mail from a directory, an archive or a single file, whatever program wrote it. */
final class MailFiles implements MailSource {
    private final Origin origin;
    private final Path path;
    private final Clock clock;
    private final boolean isWholeInRoot;
    private final NameCharset names;
    private final DataSize size;
    private final Survey survey;
    private final FolderPlan plan;

    /** See {@link MailSource#of(Path, boolean, Optional, Clock)}. */
    MailFiles(Origin origin, boolean isWholeInRoot, Optional<Charset> charset, Clock clock)
            throws IOException {
        this.origin = origin;
        this.path = origin.path();
        this.clock = clock;
        this.isWholeInRoot = isWholeInRoot;
        this.names = new NameCharset(charset);
        String name = String.valueOf(path.toAbsolutePath().normalize().getFileName());
        try (FileTree tree = FileTree.of(origin, names)) {
            boolean isOneFile = !tree.isArchive() && !origin.isDirectory();
            this.survey = new Survey(tree, isOneFile ? Optional.of(name) : Optional.empty());
            this.size = new DataSize(tree.octets());
            String archive =
                    name.replaceFirst(
                            "(?i)(\\.(zip|tar|tgz|tbz2?|txz|gz|bz2|xz|zst|lz4)){1,4}$", "");
            this.plan =
                    new FolderPlan(
                            survey, tree.isArchive() ? Optional.of(archive) : Optional.empty());
        }
    }

    @Override
    public String describe() {
        return SourceDescription.of(survey, plan, size)
                + names.guessed()
                        .map(it ->
                                "; names that are not in UTF-8 are read as "
                                        + it
                                        + " (--name-charset chooses another)")
                        .orElse("");
    }

    @Override
    public DataSize size() {
        return size;
    }

    @Override
    public void read(MailVisitor visitor) {
        var watched = new Watched(visitor);
        try {
            survey.distrust()
                    .ifPresentOrElse(
                            reason -> watched.damaged(path.toString(), reason),
                            () -> readFiles(watched));
        } catch (Faults.Stop stop) {
            throw stop.failure();
        }
        if (!watched.hasMail) {
            visitor.damaged(path.toString(), "contains no mail");
        }
        visitor.progress(size.octets());
    }

    private void readFiles(MailVisitor visitor) {
        reportFlagsOfCyrus(visitor);
        plan.folders().forEach(visitor::folder);
        try (FileTree tree = FileTree.of(origin, names)) {
            var single = new SingleMessages(survey, tree.keep(survey.attachments().paths()), clock);
            var reading =
                    new Reading(
                            path,
                            survey,
                            plan,
                            single,
                            new MboxFile(visitor, isWholeInRoot),
                            visitor);
            tree.forEach(reading);
            reading.reportMissing();
        } catch (IOException e) {
            visitor.damaged(path.toString(), Faults.reason(e));
        }
    }

    /**
     * Once for a spool. Its indexes may be on another partition, so the dot after the numbers of
     * its messages identifies it.
     */
    private void reportFlagsOfCyrus(MailVisitor visitor) {
        if (survey.items().stream()
                .anyMatch(it -> it.kind() == FileKind.MH && it.path().endsWith("."))) {
            visitor.skipped(
                    "the flags of this Cyrus spool",
                    "all messages are imported as read; to keep flags, import from the running"
                            + " server instead, with --from imaps://HOST");
        }
    }

    /** Marks failures of the visitor, which are no faults of the current file. */
    private final class Watched implements MailVisitor {
        private final MailVisitor visitor;

        /** Whether there was a folder, or anything that may be mail. */
        private boolean hasMail;

        Watched(MailVisitor visitor) {
            this.visitor = visitor;
        }

        @Override
        public void folder(FoundFolder folder) {
            hasMail = true;
            pass(() -> visitor.folder(folder));
        }

        @Override
        public void message(FoundMessage message) {
            pass(() -> visitor.message(message));
        }

        @Override
        public void damaged(String where, String reason) {
            hasMail = true;
            pass(() -> visitor.damaged(where, reason));
        }

        @Override
        public void skipped(String where, String reason) {
            pass(() -> visitor.skipped(where, reason));
        }

        @Override
        public void progress(long octets) {
            pass(() -> visitor.progress(Math.min(octets, size.octets())));
        }

        private static void pass(Runnable call) {
            try {
                call.run();
            } catch (RuntimeException e) {
                throw new Faults.Stop(e);
            }
        }
    }
}
