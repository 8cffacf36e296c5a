package io.culver.transfer.mailfile;

import io.culver.transfer.mailfile.tree.Faults;
import io.culver.transfer.mailfile.tree.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The pass over a source that reads its mail. Each file ends as messages or as a report, unless
 * {@link Triage} ignores it; so does each that the survey found, and that has gone since.
 */
final class Reading implements FileTree.Visitor {
    private final Path root;
    private final Survey survey;
    private final FolderPlan plan;
    private final SingleMessages single;
    private final MboxFile mbox;
    private final MailVisitor visitor;
    private final Set<String> missing = new LinkedHashSet<>();
    private final Set<String> skippedDirectories = new HashSet<>();
    private long done;

    Reading(
            Path root,
            Survey survey,
            FolderPlan plan,
            SingleMessages single,
            MboxFile mbox,
            MailVisitor visitor) {
        this.root = root;
        this.survey = survey;
        this.plan = plan;
        this.single = single;
        this.mbox = mbox;
        this.visitor = visitor;
        survey.items().stream()
                .filter(it -> it.kind().isMail())
                .forEach(it -> missing.add(it.path()));
    }

    @Override
    public void entry(FileTree.Entry entry, FileTree.Content content) throws IOException {
        if (entry.isFolder()) {
            return;
        }
        String path = entry.path();
        missing.remove(path);
        Optional<Item> unread =
                survey.triage()
                        .byPlace(path)
                        .or(() ->
                                survey.damage(path)
                                        .map(it -> new Item(path, FileKind.LEFT_OUT, it)));
        if (unread.isPresent()) {
            report(unread.get(), path);
        } else if (Triage.isDelivered(path) && SingleMessages.isExported(entry)) {
            var item = new Item(path, FileKind.MAILDIR);
            single.readExported(
                    new SingleMessages.Place(where(path), folder(item), item, entry),
                    content,
                    visitor);
        } else {
            open(entry, content);
        }
        done += entry.size().orElse(0);
        visitor.progress(done);
    }

    private void open(FileTree.Entry entry, FileTree.Content content) throws IOException {
        OpenFile opened;
        try {
            opened = OpenFile.of(content);
        } catch (IOException e) {
            if (survey.triage().isLock(entry.path())) {
                return;
            }
            throw e;
        }
        try (OpenFile file = opened) {
            if (survey.hasShrunk(entry)) {
                throw new Faults.Changed();
            }
            read(survey.item(entry.path(), file.beginning()), entry, file);
        }
    }

    private void read(Item item, FileTree.Entry entry, OpenFile file) throws IOException {
        String where = where(item.path());
        switch (item.kind()) {
            case MBOX, TAKEOUT, EMPTY, MESSAGES -> {
                boolean isTakeout = item.kind() == FileKind.TAKEOUT;
                var place = new MboxFile.Place(folder(item), isTakeout, single.flagsByName(item));
                mbox.read(where, place, file.in());
            }
            case MAILDIR, MH, MESSAGE, EMLX ->
                    single.read(
                            new SingleMessages.Place(where, folder(item), item, entry),
                            file,
                            visitor);
            case IGNORED, SKIPPED, LEFT_OUT -> report(item, item.path());
        }
    }

    private String folder(Item item) throws IOException {
        return plan.folder(item).orElseThrow(Faults.Changed::new);
    }

    /** Reports a skipped directory only for the first of its files. */
    private void report(Item item, String file) {
        if (item.kind() == FileKind.LEFT_OUT) {
            visitor.damaged(where(item.path()), item.reason());
        } else if (item.kind() == FileKind.SKIPPED
                && (item.path().equals(file) || skippedDirectories.add(item.path()))) {
            visitor.skipped(where(item.path()), item.reason());
        }
    }

    @Override
    public void fault(String where, String reason) {
        visitor.damaged(where, reason);
    }

    /** Reports the mail files that the survey has found, but this pass has not. */
    void reportMissing() {
        missing.forEach(path -> visitor.damaged(where(path), Faults.GONE));
    }

    private String where(String path) {
        return path.isEmpty() ? root.toString() : root + "/" + path;
    }
}
