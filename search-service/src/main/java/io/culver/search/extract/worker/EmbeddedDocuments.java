package io.culver.search.extract.worker;

import io.culver.search.limits.SearchLimits;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.tika.extractor.ParsingEmbeddedDocumentExtractor;
import org.apache.tika.io.TemporaryResources;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.parser.ParseContext;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;

/**
 * Parses the documents within a document: entries of archives, attachments of mail, objects in
 * office documents. Limits their number, depth and unpacked size.
 */
final class EmbeddedDocuments extends ParsingEmbeddedDocumentExtractor {
    private final int most;
    private int count;
    private int depth;
    private long octets;
    private boolean areTooMany;

    EmbeddedDocuments(int most) {
        this.most = most;
    }

    /** Whether a limit was exceeded. */
    boolean areTooMany() {
        return areTooMany;
    }

    @Override
    public boolean shouldParseEmbedded(Metadata metadata, ParseContext context) {
        return !areTooMany && super.shouldParseEmbedded(metadata, context);
    }

    @Override
    public void parseEmbedded(
            TikaInputStream document,
            ContentHandler text,
            Metadata metadata,
            ParseContext context,
            boolean isWithHtml)
            throws SAXException, IOException {
        count++;
        if (count > most || depth >= SearchLimits.EMBEDDED_DEPTH) {
            throw tooMany();
        }
        depth++;
        try (var temporary = new TemporaryResources()) {
            // If a library has already opened the content, it was counted when the library read it.
            TikaInputStream bounded =
                    document.getOpenContainer() != null
                            ? document
                            : TikaInputStream.get(new Counted(document), temporary, metadata);
            super.parseEmbedded(bounded, text, metadata, context, isWithHtml);
        } finally {
            depth--;
        }
    }

    private IOException tooMany() {
        areTooMany = true;
        return new IOException("too many embedded documents");
    }

    /** Counts unpacked octets. */
    private final class Counted extends FilterInputStream {
        Counted(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int octet = super.read();
            count(octet < 0 ? 0 : 1);
            return octet;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = super.read(target, offset, length);
            count(Math.max(read, 0));
            return read;
        }

        @Override
        public long skip(long length) throws IOException {
            long skipped = super.skip(length);
            count(skipped);
            return skipped;
        }

        @Override
        public boolean markSupported() {
            return false;
        }

        private void count(long more) throws IOException {
            octets += more;
            if (octets > SearchLimits.EMBEDDED_OCTETS.octets()) {
                throw tooMany();
            }
        }
    }
}
