package io.culver.search.ingest;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.ModSeq;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.CopiedIndex;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the messages that the copy of an index lacks, for one search. */
public final class CopyCompleter {
    private final AccountFeed feed;
    private final DocumentReader documents;
    private final AttachmentMetrics metrics;

    public CopyCompleter(AccountFeed feed, DocumentReader documents, AttachmentMetrics metrics) {
        this.feed = feed;
        this.documents = documents;
        this.metrics = metrics;
    }

    /**
     * Returns the last change that the index then contains. Absent if the copy lacks too much, or
     * does not belong to the account's log.
     */
    public Optional<ModSeq> complete(AccountId account, CopiedIndex index) throws IOException {
        Optional<AccountFeed.AddedContents> added =
                feed.since(account, index.indexedSeq(), index.newest());
        if (added.isEmpty() || index.awaitsWorker()) {
            return Optional.empty();
        }
        // If the log no longer reaches back to the copy, these are all messages.
        List<EmailId> missing = new ArrayList<>();
        for (var emails = added.get().emails().getLongIterator(); emails.hasNext(); ) {
            missing.addAll(index.missing(List.of(new EmailId(emails.next()))));
            if (missing.size() > SearchLimits.RECENT_MESSAGES) {
                return Optional.empty();
            }
        }
        var attachments = new AttachmentReader(feed, account, documents, metrics);
        var contents = new FeedReader(feed, account, attachments);
        var cut = new CutMail(feed, account, contents);
        if (index.cutSigns().filter(it -> !cut.among(it).isEmpty()).isPresent()) {
            return Optional.empty();
        }
        var texts = RecentTexts.read(contents, missing);
        if (texts.needIndex()) {
            return Optional.empty();
        }
        for (MailText text : texts.all()) {
            index.add(text);
        }
        return Optional.of(added.get().upTo());
    }
}
