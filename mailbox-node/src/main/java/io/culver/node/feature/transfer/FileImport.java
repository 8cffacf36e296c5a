package io.culver.node.feature.transfer;

import io.culver.file.TemporaryFile;
import io.culver.model.AccountId;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.tree.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Imports an uploaded file. It is never interrupted, but ends between two messages: a read that
 * fails would look like a file that is cut short.
 */
record FileImport(
        Call<TransferTopic> on, AccountId account, MailboxName root, Optional<Charset> names) {
    private static final int PIECE_OCTETS = 1 << 20;
    private static final int NAME_LENGTH = 100;

    Imported run(StoredFile file, Consumer<Imported> progress) {
        var tally = new ImportTally(progress);
        var scratch = new Scratch(on.topic().process());
        try (TemporaryFile copy = scratch.open(on.topic().hasMasterKeys())) {
            MailSource source =
                    MailSource.of(
                            fetch(file, scratch, copy, () -> progress.accept(tally.now())),
                            !root.isInbox(),
                            names,
                            on.topic().clock());
            tally.found(source.size().octets());
            var mail =
                    new MailImport(
                            OwnService.of(on),
                            account,
                            root,
                            on.topic().random(),
                            tally::readUpTo,
                            tally::leftOut,
                            (where, reason) -> tally.add(Problem.Kind.SKIPPED, where, reason));
            tally.count(mail);
            mail.read(source);
            mail.report()
                    .renamed()
                    .forEach((folder, name) ->
                            tally.add(Problem.Kind.RENAMED, folder, name.value()));
            return tally.result();
        } catch (IOException e) {
            throw Scratch.failure(e);
        }
    }

    /** Archives are read twice, and zip files from their end. */
    private Origin fetch(StoredFile file, Scratch scratch, TemporaryFile copy, Runnable step)
            throws IOException {
        StoredFiles files = on.topic().files();
        StoredFiles.Entry entry = files.describe(file);
        scratch.requireRoom(entry.size());
        try (InputStream in = files.open(file)) {
            for (byte[] piece = in.readNBytes(PIECE_OCTETS);
                    piece.length > 0;
                    piece = in.readNBytes(PIECE_OCTETS)) {
                copy.write(piece);
                step.run();
            }
        }
        return new Origin.Upload(path(entry.name()), copy, on.topic().clock().instant());
    }

    /** Keeps the end of the name, which can tell the format. */
    private static Path path(String name) {
        String end = name.substring(Math.max(0, name.length() - NAME_LENGTH));
        return Path.of(end.isEmpty() ? "upload" : end.replaceAll("^\\.|[^A-Za-z0-9 ._-]", "_"));
    }
}
