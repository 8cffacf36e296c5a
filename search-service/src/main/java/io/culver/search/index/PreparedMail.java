package io.culver.search.index;

import io.culver.mime.text.MailText;
import io.culver.model.EmailId;
import java.util.List;
import org.apache.lucene.document.Document;

/**
 * A message as a Lucene document. Building it takes as long as indexing it, and needs no index.
 *
 * @param pieces of its body, if that has too many terms for the document
 * @param isOutdated whether it lacks text that a later attempt may read
 */
public record PreparedMail(
        EmailId email, Document document, List<Piece> pieces, boolean isOutdated) {
    public static PreparedMail of(MailText mail) {
        return MailDocument.of(mail);
    }
}
