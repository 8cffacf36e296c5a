package io.culver.search.extract.worker;

import io.culver.mime.CardText;
import io.culver.mime.TextUse;
import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.limits.SearchLimits;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.poi.openxml4j.util.ZipSecureFile;
import org.apache.tika.config.OutputLimits;
import org.apache.tika.detect.DefaultDetector;
import org.apache.tika.exception.EncryptedDocumentException;
import org.apache.tika.exception.TikaException;
import org.apache.tika.exception.WriteLimitReachedException;
import org.apache.tika.exception.ZeroByteFileException;
import org.apache.tika.extractor.EmbeddedDocumentExtractor;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.HttpHeaders;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.metadata.TikaCoreProperties;
import org.apache.tika.parser.AutoDetectParser;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.Parser;
import org.apache.tika.parser.epub.EpubParser;
import org.apache.tika.parser.mail.RFC822Parser;
import org.apache.tika.parser.microsoft.OfficeParser;
import org.apache.tika.parser.microsoft.OfficeParserConfig;
import org.apache.tika.parser.microsoft.OldExcelParser;
import org.apache.tika.parser.microsoft.ooxml.OOXMLParser;
import org.apache.tika.parser.microsoft.rtf.RTFParser;
import org.apache.tika.parser.odf.FlatOpenDocumentParser;
import org.apache.tika.parser.odf.OpenDocumentParser;
import org.apache.tika.parser.pages.TextPolicy;
import org.apache.tika.parser.pdf.PDFParser;
import org.apache.tika.parser.pdf.PDFParserConfig;
import org.apache.tika.parser.pkg.CompressorParser;
import org.apache.tika.parser.pkg.PackageParser;
import org.apache.tika.parser.pkg.SevenZParser;
import org.apache.tika.parser.pkg.ZipParser;
import org.apache.tika.parser.txt.TXTParser;
import org.apache.tika.parser.xml.DcXMLParser;
import org.apache.tika.sax.BodyContentHandler;
import org.apache.tika.sax.WriteOutContentHandler;
import org.xml.sax.SAXException;

/** Extracts text from documents with Apache Tika. */
final class DocumentParser {
    /**
     * Texts in exceptions of Tika, POI and the JDK's XML parser for decompression bombs. They have
     * no exception type of their own.
     */
    private static final List<String> BOMBS = List.of("zip bomb", "zip-bomb", "jaxp0001");

    private final int charsMax;

    /** An explicit list: Tika's other parsers would only enlarge the attack surface. */
    private final Parser parser =
            new AutoDetectParser(
                    new DefaultDetector(),
                    new PDFParser(),
                    new OOXMLParser(),
                    new OfficeParser(),
                    new OldExcelParser(),
                    new RTFParser(),
                    new WinmailParser(),
                    new OpenDocumentParser(),
                    new FlatOpenDocumentParser(),
                    new EpubParser(),
                    new RFC822Parser(),
                    new HtmlParser(),
                    new DcXMLParser(),
                    new TXTParser(),
                    new CompressorParser(),
                    new PackageParser(),
                    new SevenZParser(),
                    new ZipParser());

    /**
     * @param charsMax the longest text of one response
     */
    DocumentParser(int charsMax) {
        this.charsMax = charsMax;
        // A table can compress as well as a bomb, which the limits of time, heap and disk stop.
        ZipSecureFile.setMinInflateRatio(0);
    }

    /**
     * Returns the text of a document, or the reason why it is missing. Malformed content may
     * exhaust time, stack and memory.
     */
    DocumentText parse(DocumentHead head, Path document) throws IOException {
        var text = new StringWriter();
        Metadata metadata = metadata(head);
        Optional<SkipReason> skipped =
                parse(head, document, new WriteOutContentHandler(text, charsMax), metadata);
        String shown = CardText.of(text.toString().strip(), TextUse.SEARCH);
        var all = new StringBuilder(titled(metadata, shown));
        Hyphenation.eachJoined(
                shown, charsMax, it -> all.append(all.length() > charsMax ? "" : it));
        if (text.getBuffer().length() >= charsMax) {
            // The length shows that the document is long, also if it begins with empty rows.
            all.repeat(' ', Math.max(0, charsMax - all.length()));
        }
        return new DocumentText(
                cut(all.toString()),
                all.length() > charsMax ? Optional.of(SkipReason.EXPANSION) : skipped);
    }

    /** The same for a document of any length: sends its text in parts, and returns its title. */
    DocumentText parseLong(DocumentHead head, Path document, DataOutputStream out)
            throws IOException {
        Metadata metadata = metadata(head);
        try (var text = new TextParts(out, charsMax)) {
            Optional<SkipReason> skipped =
                    parse(head, document, new WriteOutContentHandler(text, -1), metadata);
            return new DocumentText(cut(titled(metadata, "")), skipped);
        }
    }

    private static Metadata metadata(DocumentHead head) {
        var metadata = new Metadata();
        if (!head.name().isEmpty()) {
            metadata.set(TikaCoreProperties.RESOURCE_NAME_KEY, head.name());
        }
        metadata.set(HttpHeaders.CONTENT_TYPE, head.type());
        return metadata;
    }

    private Optional<SkipReason> parse(
            DocumentHead head, Path document, WriteOutContentHandler text, Metadata metadata)
            throws IOException {
        var context = new ParseContext();
        var parts =
                new EmbeddedDocuments(
                        head.isLong()
                                ? SearchLimits.LONG_EMBEDDED_DOCUMENTS
                                : SearchLimits.EMBEDDED_DOCUMENTS);
        context.set(Parser.class, parser);
        context.set(EmbeddedDocumentExtractor.class, parts);
        context.set(PDFParserConfig.class, pdf());
        context.set(OfficeParserConfig.class, office());
        if (head.isLong()) {
            // A log or a table can compress as well as a bomb. The service limits the text instead.
            var limits = new OutputLimits();
            limits.setZipBombThreshold(Long.MAX_VALUE);
            context.set(OutputLimits.class, limits);
        }

        try (var octets = TikaInputStream.get(document)) {
            Optional<SkipReason> skipped = parse(octets, text, metadata, context);
            return parts.areTooMany() ? Optional.of(SkipReason.EXPANSION) : skipped;
        }
    }

    private Optional<SkipReason> parse(
            TikaInputStream octets,
            WriteOutContentHandler text,
            Metadata metadata,
            ParseContext context) {
        try {
            parser.parse(octets, new BodyContentHandler(text), metadata, context);
            return Optional.empty();
        } catch (EncryptedDocumentException _) {
            return Optional.of(SkipReason.ENCRYPTED);
        } catch (ZeroByteFileException _) {
            return Optional.empty();
        } catch (IOException | SAXException | TikaException | RuntimeException e) {
            if (WriteLimitReachedException.isWriteLimitReached(e)) {
                return Optional.of(SkipReason.EXPANSION);
            }
            return Optional.of(isBomb(e) ? SkipReason.EXPANSION : SkipReason.CORRUPT);
        } catch (LinkageError _) {
            return Optional.of(SkipReason.CORRUPT); // needs a library that we do not ship
        }
    }

    /** Adds the title, or the subject of a mail, unless the text begins with it. */
    private static String titled(Metadata metadata, String text) {
        String title = metadata.get(TikaCoreProperties.TITLE);
        boolean isNew = title != null && !title.isBlank() && !text.startsWith(title);
        return isNew ? title + "\n" + text : text;
    }

    private static boolean isBomb(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (BOMBS.stream().anyMatch(message::contains)) {
                return true;
            }
        }
        return false;
    }

    /** Cuts the text without halving a surrogate pair. */
    private String cut(String text) {
        if (text.length() <= charsMax) {
            return text;
        }
        boolean isHalf = Character.isHighSurrogate(text.charAt(charsMax - 1));
        return text.substring(0, isHalf ? charsMax - 1 : charsMax);
    }

    private static PDFParserConfig pdf() {
        var config = new PDFParserConfig();
        config.pages().setText(TextPolicy.EXTRACT); // no OCR
        config.setExtractInlineImages(false);
        config.setMaxMainMemoryBytes(32 << 20);
        return config;
    }

    private static OfficeParserConfig office() {
        var config = new OfficeParserConfig();
        config.setWriteSelectHeadersInBody(true); // of Outlook messages
        return config;
    }
}
