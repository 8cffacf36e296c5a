package io.culver.search.ingest;

import io.culver.mime.text.MailText;
import io.culver.model.EmailId;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.limits.SearchLimits;
import java.util.ArrayList;
import java.util.List;

/** The texts of messages that an index lacks, as far as they can be searched without it. */
final class RecentTexts {
    private final List<MailText> all = new ArrayList<>();
    private long chars;
    private boolean isIncomplete;

    private RecentTexts() {}

    /** Reads those of the messages that exist. Stops early if they need the index. */
    static RecentTexts read(FeedReader reader, List<EmailId> emails) {
        var texts = new RecentTexts();
        for (int from = 0; from < emails.size() && !texts.needIndex(); ) {
            int end = Math.min(from + SearchLimits.BATCH_MESSAGES, emails.size());
            reader.read(emails.subList(from, end), texts::add);
            from = end;
        }
        return texts;
    }

    private boolean add(List<FeedReader.StoredMail> batch) {
        for (FeedReader.StoredMail mail : batch) {
            if (mail.isLong()) {
                isIncomplete = true;
                return false;
            }
            MailText text = mail.text();
            all.add(text);
            chars += text.chars();
            isIncomplete |= SkippedDocuments.awaitWorker(text.skipped());
        }
        return !needIndex();
    }

    List<MailText> all() {
        return all;
    }

    /** Whether they are too long for the heap, or a document waits for a worker. */
    boolean needIndex() {
        return isIncomplete || chars > SearchLimits.RECENT_CHARS;
    }
}
