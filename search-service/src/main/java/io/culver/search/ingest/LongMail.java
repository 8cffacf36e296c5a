package io.culver.search.ingest;

import io.culver.mime.text.MailText;
import io.culver.search.index.AccountIndex;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.PieceCutter;
import io.culver.search.index.PieceWriter;
import io.culver.search.index.PreparedMail;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Indexes a message whose text does not fit the heap, piece by piece as it is read.
 *
 * @param steps runs each step on one of Lucene's threads, after the one before
 */
record LongMail(OpenIndexes indexes, AccountIndex index, Consumer<Step> steps) {
    /** A step that changes the index. */
    interface Step {
        void run() throws IOException;
    }

    /**
     * Returns the message's headers; absent if it was deleted meanwhile, or is not wanted.
     *
     * @param isWanted whether the result replaces what the index has of the message
     */
    Optional<MailText> add(
            FeedReader contents, FeedReader.StoredMail mail, Predicate<MailText> isWanted) {
        PieceWriter pieces = index.pieces(mail.email());
        var cutter =
                new PieceCutter(piece ->
                        steps.accept(() -> {
                            indexes.requireRoom();
                            pieces.add(piece);
                        }));
        Optional<MailText> headers = Optional.empty();
        boolean isWhole = false;
        try {
            Optional<MailText> read = contents.stream(mail, cutter);
            cutter.finish();
            headers = read.filter(isWanted);
            isWhole = headers.filter(it -> !FeedReader.isDamaged(it)).isPresent();
        } finally {
            if (!isWhole) {
                steps.accept(pieces::discard);
            }
        }
        if (headers.isPresent()) {
            PreparedMail own = PreparedMail.of(headers.get());
            steps.accept(() -> {
                pieces.deleteOthers();
                index.add(List.of(own));
            });
        }
        return headers;
    }
}
