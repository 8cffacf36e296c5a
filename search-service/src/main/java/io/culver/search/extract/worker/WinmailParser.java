package io.culver.search.extract.worker;

import io.culver.mime.Charsets;
import io.culver.mime.HtmlText;
import io.culver.mime.MarkupCharset;
import io.culver.mime.TextUse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UnsupportedEncodingException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.apache.poi.hmef.HMEFMessage;
import org.apache.poi.hmef.attribute.MAPIAttribute;
import org.apache.poi.hmef.attribute.MAPIStringAttribute;
import org.apache.poi.hmef.attribute.TNEFAttribute;
import org.apache.poi.hmef.attribute.TNEFProperty;
import org.apache.poi.util.CodePageUtil;
import org.apache.poi.util.LittleEndian;
import org.apache.tika.exception.TikaException;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.mime.MediaType;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.Parser;
import org.apache.tika.parser.microsoft.TNEFParser;
import org.apache.tika.sax.BodyContentHandler;
import org.apache.tika.sax.EmbeddedContentHandler;
import org.apache.tika.sax.XHTMLContentHandler;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;

/**
 * Reads Outlook's winmail.dat. Tika reads its files and a body in RTF; this adds a body in HTML or
 * plain text. [MS-OXTNEF]
 */
final class WinmailParser implements Parser {
    private static final long serialVersionUID = 1;

    /** Ids of properties. [MS-OXPROPS] */
    private static final int PLAIN_BODY = 0x1000;

    private static final int HTML_BODY = 0x1013;
    private static final int CODE_PAGE = 0x3FDE;

    private final TNEFParser files = new TNEFParser();

    @Override
    public Set<MediaType> getSupportedTypes(ParseContext context) {
        return files.getSupportedTypes(context);
    }

    @Override
    public void parse(
            TikaInputStream in, ContentHandler handler, Metadata metadata, ParseContext context)
            throws IOException, SAXException, TikaException {
        Path file = in.getPath();
        var text = new XHTMLContentHandler(handler, metadata);
        text.startDocument();
        try (var first = TikaInputStream.get(file);
                var again = TikaInputStream.get(file)) {
            text.element("p", body(new HMEFMessage(first)));
            files.parse(
                    again,
                    new EmbeddedContentHandler(new BodyContentHandler(text)),
                    metadata,
                    context);
        }
        text.endDocument();
    }

    private static String body(HMEFMessage message) throws IOException {
        String charset =
                property(message, CODE_PAGE)
                        .map(it -> charset(LittleEndian.getInt(it.getData())))
                        .orElse("");
        Optional<MAPIAttribute> html = property(message, HTML_BODY);
        if (html.isPresent()) {
            return HtmlText.of(reader(html.get(), charset), TextUse.SEARCH);
        }
        Optional<MAPIAttribute> plain = property(message, PLAIN_BODY);
        if (plain.isPresent()) {
            return reader(plain.get(), charset).readAllAsString();
        }
        TNEFAttribute old = message.getMessageAttribute(TNEFProperty.ID_BODY);
        return old == null
                ? ""
                : Charsets.reader(new ByteArrayInputStream(old.getData()), charset)
                        .readAllAsString();
    }

    private static Reader reader(MAPIAttribute body, String charset) throws IOException {
        return body instanceof MAPIStringAttribute it
                ? new StringReader(it.getDataString())
                : MarkupCharset.reader(new ByteArrayInputStream(body.getData()), charset);
    }

    private static String charset(int codePage) {
        try {
            return CodePageUtil.codepageToEncoding(codePage);
        } catch (UnsupportedEncodingException _) {
            return "";
        }
    }

    private static Optional<MAPIAttribute> property(HMEFMessage message, int id) {
        return message.getMessageMAPIAttributes().stream()
                .filter(it -> it.getProperty().id == id)
                .findFirst();
    }
}
