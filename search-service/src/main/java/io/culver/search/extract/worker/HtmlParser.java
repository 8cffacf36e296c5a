package io.culver.search.extract.worker;

import io.culver.mime.HtmlText;
import io.culver.mime.TextUse;
import java.io.IOException;
import java.io.Reader;
import java.util.Set;
import org.apache.tika.config.ServiceLoader;
import org.apache.tika.detect.AutoDetectReader;
import org.apache.tika.exception.TikaException;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.mime.MediaType;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.Parser;
import org.apache.tika.sax.XHTMLContentHandler;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;

/**
 * Extracts text from attached HTML documents in the same way as from HTML parts of mail. Reads a
 * stream, because a document tree could exhaust the heap.
 */
final class HtmlParser implements Parser {
    private static final long serialVersionUID = 1;

    @Override
    public Set<MediaType> getSupportedTypes(ParseContext context) {
        return Set.of(MediaType.text("html"), MediaType.application("xhtml+xml"));
    }

    @Override
    public void parse(
            TikaInputStream html, ContentHandler handler, Metadata metadata, ParseContext context)
            throws IOException, SAXException, TikaException {
        var text = new XHTMLContentHandler(handler, metadata);
        text.startDocument();
        try (var reader = new AutoDetectReader(html, metadata, new ServiceLoader())) {
            var links = new StringBuilder();
            Reader shown =
                    HtmlText.reader(reader, TextUse.SEARCH, it -> links.append('\n').append(it));
            char[] block = new char[8192];
            for (int count = shown.read(block); count >= 0; count = shown.read(block)) {
                text.characters(block, 0, count);
            }
            text.characters(links.toString());
        }
        text.endDocument();
    }
}
