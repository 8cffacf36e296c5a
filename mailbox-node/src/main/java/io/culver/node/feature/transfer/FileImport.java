package io.culver.node.feature.transfer;

import io.culver.model.AccountId;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.mailfile.MailSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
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

    Imported run(StoredFile file, Consumer<Imported> progress) {
        var tally = new ImportTally(progress);
        try (Scratch scratch = Scratch.open(on)) {
            MailSource source =
                    MailSource.of(
                            fetch(file, scratch, () -> progress.accept(tally.now())),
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
                            (where, reason) ->
                                    tally.leftOut(scratch.hide(where), scratch.hide(reason)),
                            (where, reason) ->
                                    tally.add(
                                            Problem.Kind.SKIPPED,
                                            scratch.hide(where),
                                            scratch.hide(reason)));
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
    private Path fetch(StoredFile file, Scratch scratch, Runnable step) throws IOException {
        StoredFiles files = on.topic().files();
        StoredFiles.Entry entry = files.describe(file);
        scratch.requireRoom(entry.size());
        Path path = scratch.place(entry.name());
        try (InputStream in = files.open(file);
                OutputStream out = Files.newOutputStream(path)) {
            for (byte[] piece = in.readNBytes(PIECE_OCTETS);
                    piece.length > 0;
                    piece = in.readNBytes(PIECE_OCTETS)) {
                out.write(piece);
                step.run();
            }
        }
        return path;
    }
}
