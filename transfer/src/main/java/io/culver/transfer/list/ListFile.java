package io.culver.transfer.list;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.transfer.InvalidInputException;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Reads any list that an operator types or a spreadsheet saves: CSV with commas, semicolons, tabs
 * or bars, or a JSON object in each line. Passes over comments, empty rows and columns, titles
 * above the header, and repetitions of the header. RFC 4180
 */
public final class ListFile {
    /** The only column whose value in JSON may be an array. */
    public static final String ALIASES = "aliases";

    private static final List<String> DELIMITERS = List.of(",", ";", "\t", "|");

    /** The header is among this many rows at the top. */
    private static final int TOP_ROWS = 10;

    /** Without a header, the delimiter is the first one that follows a first field. */
    private static final Pattern FIRST_FIELD =
            Pattern.compile(
                    "(?m)^(?![ \\t]*#) *+(?:\"(?:[^\"\\r\\n]|\"\")*+\" *|[^\"\\t;,|\\r\\n]*+)([;,|\\t])");

    /** A first line for Excel, which names the delimiter. */
    private static final Pattern SEPARATOR_LINE =
            Pattern.compile("\\A\"?(?i:sep=)([;,|\\t])\"?\\R");

    /** Also no-break and zero-width spaces, which come with text from web pages. */
    private static final Pattern PADDING =
            Pattern.compile("^[\\s\\h\\u200B]++|(?<![\\s\\h\\u200B])[\\s\\h\\u200B]++$");

    /** The characters at the beginning by which the format is recognized. */
    private static final int HEAD_LENGTH = 1 << 20;

    private final Source source;
    private final String name;
    private final Columns columns;
    private final String head;
    private final long lines;

    private ListFile(Source source, String name, Columns columns) throws IOException {
        this.source = source;
        this.name = name;
        this.columns = columns;
        var first = new StringBuilder();
        lines =
                scanLines((_, line) -> {
                    if (first.length() < HEAD_LENGTH) {
                        first.append(line).append('\n');
                    }
                });
        head = first.toString();
    }

    /** The octets of a file, which are read several times. */
    public interface Source {
        InputStream open() throws IOException;
    }

    /** The values of a line by their columns. */
    public record Row(long line, Map<String, String> values) {
        public Row {
            values = Map.copyOf(values);
        }

        /** A value as it is, such as a password; empty if the row has none. */
        public String exact(String column) {
            return values.getOrDefault(column, "");
        }

        /** A value without spaces around it; empty if the row has none. */
        public String word(String column) {
            return trimmed(exact(column));
        }
    }

    /** Receives the rows, in the order of the file. */
    public interface Visitor {
        void row(Row row);

        /** A line that is no row of this list, with the values that could be read. */
        void invalid(Row row, String reason);
    }

    private record Cells(long line, List<String> cells) {
        List<String> filled() {
            return cells.stream().filter(it -> !trimmed(it).isEmpty()).toList();
        }
    }

    /**
     * Reads a file.
     *
     * @throws InvalidInputException if the file is in neither UTF-8 nor UTF-16
     */
    public static ListFile read(Path file, Columns columns) throws IOException {
        byte[] octets = Files.readAllBytes(file); // a pipe can be read only once
        return of(() -> new ByteArrayInputStream(octets), file.toString(), columns);
    }

    /** As {@link #read}, but the file may be larger than the memory. */
    public static ListFile of(Source source, String name, Columns columns) throws IOException {
        return new ListFile(source, name, columns);
    }

    /** The number of lines, from which the progress can be computed. */
    public long lines() {
        return lines;
    }

    /**
     * Visits all rows.
     *
     * @throws InvalidInputException if the file is a JSON array, or has no valid header although it
     *     needs one, or a quote is not closed
     */
    public void visit(Visitor visitor) throws IOException {
        if (firstLine().startsWith("[")) {
            throw new InvalidInputException("a JSON array: write each object on a line of its own");
        }
        if (firstLine().startsWith("{")) {
            scanLines((number, line) -> {
                if (hasContent(line)) {
                    visitJson(number, line, visitor);
                }
            });
        } else {
            visitCsv(visitor);
        }
    }

    /** Whether the first line that is neither empty nor a comment matches. */
    public boolean beginsWith(Pattern line) {
        return line.matcher(firstLine()).matches();
    }

    private String firstLine() {
        return head.lines().filter(ListFile::hasContent).findFirst().orElse("").strip();
    }

    /** Whether a line is neither empty nor a comment. */
    public static boolean hasContent(String line) {
        return !line.isBlank() && !line.stripLeading().startsWith("#");
    }

    /** Passes on each line with its number, and returns how many there are. */
    @CanIgnoreReturnValue
    public long scanLines(BiConsumer<Long, String> consumer) throws IOException {
        long number = 0;
        try (var text = new TextReader(source.open(), name);
                var reader = new BufferedReader(text)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                text.endRow();
                consumer.accept(++number, line);
            }
        }
        return number;
    }

    private void visitJson(long number, String line, Visitor visitor) {
        Map<String, String> values = new HashMap<>();
        try {
            JsonLine.parse(line, ALIASES)
                    .forEach((key, value) -> {
                        if (values.put(columns.get(key), value) != null) {
                            throw new InvalidInputException("two columns " + columns.get(key));
                        }
                    });
        } catch (InvalidInputException e) {
            visitor.invalid(new Row(number, values), String.valueOf(e.getMessage()));
            return;
        }
        visitor.row(new Row(number, values));
    }

    private void visitCsv(Visitor visitor) throws IOException {
        for (String delimiter : DELIMITERS) {
            Optional<Cells> header = findHeader(delimiter);
            if (header.isPresent()) {
                visitBelow(header.get(), delimiter, visitor);
                return;
            }
        }
        if (columns.needsHeader() && !head.isBlank()) {
            throw noHeader();
        }
        Matcher named = SEPARATOR_LINE.matcher(head);
        Matcher first = FIRST_FIELD.matcher(head);
        String delimiter = named.find() ? named.group(1) : first.find() ? first.group(1) : ",";
        scan(delimiter, true, row -> visit(row, columns.names(), visitor));
    }

    private void visitBelow(Cells header, String delimiter, Visitor visitor) throws IOException {
        List<String> names =
                header.cells.stream()
                        .map(it -> trimmed(it).isEmpty() ? "" : columns.get(it))
                        .toList();
        if (!names.contains(columns.names().getFirst())
                || names.stream().filter(it -> !it.isEmpty()).distinct().count()
                        < header.filled().size()) {
            throw noHeader();
        }
        // A password can begin with the sign of comments.
        boolean isKeyFirst = names.getFirst().equals(columns.names().getFirst());
        scan(
                delimiter,
                isKeyFirst,
                row -> {
                    if (!isKeyFirst
                            && row.cells.getFirst().startsWith("#")
                            && (row.line < header.line
                                    || row.cells.size() < header.filled().size())) {
                        return true;
                    }
                    if (row.line < header.line && !isTitle(row)) {
                        visitor.invalid(new Row(row.line, Map.of()), "is above the header");
                    }
                    return row.line <= header.line
                            || row.filled().equals(header.filled())
                            || visit(row, names, visitor);
                });
    }

    private InvalidInputException noHeader() {
        String repeated =
                head
                        .lines()
                        .limit(1)
                        .flatMap(it -> Stream.of(it.split("[,;|\\t]")))
                        .map(it -> trimmed(it.replace("\"", "")))
                        .collect(
                                Collectors.groupingBy(
                                        it -> columns.find(it).orElse(""),
                                        TreeMap::new,
                                        Collectors.toList()))
                        .entrySet()
                        .stream()
                        .filter(it -> !it.getKey().isEmpty() && it.getValue().size() > 1)
                        .map(it ->
                                "; " + String.join(" and ", it.getValue()) + " are the same column")
                        .collect(Collectors.joining());
        return new InvalidInputException(
                "the first line must name each column once, such as "
                        + String.join(",", columns.names().subList(0, 3))
                        + repeated);
    }

    /** A row that begins with a name, and has more, would be an account. */
    private static boolean isTitle(Cells row) {
        String first = trimmed(row.filled().getFirst());
        return row.filled().size() == 1 || first.contains(" ") || first.endsWith(":");
    }

    /** The first row with two names of columns, or with nothing but the name of the first. */
    private Optional<Cells> findHeader(String delimiter) throws IOException {
        List<Cells> top = new ArrayList<>();
        try {
            scan(delimiter, true, row -> top.add(row) && top.size() < TOP_ROWS);
        } catch (InvalidInputException _) {
            // Quotes need not fit a delimiter that is not the file's.
        }
        return top.stream().filter(row -> isHeader(row, row.equals(top.getFirst()))).findFirst();
    }

    /** A user may be named "user", and a password be "password": but not both. */
    private boolean isHeader(Cells row, boolean isFirst) {
        List<String> known =
                row.filled().stream().flatMap(it -> columns.find(it).stream()).distinct().toList();
        boolean hasKey = known.contains(columns.names().getFirst());
        return known.size() > 1
                || (isFirst && hasKey && (columns.needsHeader() || row.filled().size() == 1));
    }

    private static boolean visit(Cells row, List<String> header, Visitor visitor) {
        Map<String, String> values = new HashMap<>();
        boolean hasMore = false;
        for (int i = 0; i < row.cells.size(); i++) {
            String column = i < header.size() ? header.get(i) : "";
            if (!column.isEmpty()) {
                values.put(column, row.cells.get(i));
            }
            hasMore |= column.isEmpty() && !trimmed(row.cells.get(i)).isEmpty();
        }
        if (hasMore) {
            visitor.invalid(
                    new Row(row.line, values),
                    "more cells than the header ("
                            + String.join(",", header)
                            + "): quote those with a separator");
        } else {
            visitor.row(new Row(row.line, values));
        }
        return true;
    }

    /**
     * Passes on the rows that are not empty, for as long as the consumer returns true. Removes
     * spaces around values, which people write after commas, but not within quotes.
     */
    private void scan(String delimiter, boolean hasComments, Predicate<Cells> consumer)
            throws IOException {
        CSVFormat format =
                CSVFormat.DEFAULT
                        .builder()
                        .setDelimiter(delimiter)
                        .setCommentMarker(hasComments ? Character.valueOf('#') : null)
                        .setIgnoreEmptyLines(true)
                        .setIgnoreSurroundingSpaces(true)
                        .get();
        try (var text = new TextReader(source.open(), name);
                CSVParser parser =
                        CSVParser.parse(
                                withoutSeparatorLine(
                                        hasComments ? unindented(text, delimiter) : text),
                                format)) {
            Iterator<CSVRecord> rows = parser.iterator();
            while (hasNext(rows, parser.getCurrentLineNumber())) {
                text.endRow();
                var row = new Cells(parser.getCurrentLineNumber(), rows.next().toList());
                if (!row.filled().isEmpty() && !consumer.test(row)) {
                    return;
                }
            }
        }
    }

    private static Reader unindented(Reader text, String delimiter) {
        return new UnindentedComments(new BufferedReader(text), " \t".replace(delimiter, ""));
    }

    /** Makes a comment of it, so that the numbers of the lines stay. */
    private Reader withoutSeparatorLine(Reader text) throws IOException {
        var records = new PushbackReader(text);
        if (SEPARATOR_LINE.matcher(head).lookingAt()) {
            records.unread('#');
        }
        return records;
    }

    private static boolean hasNext(Iterator<CSVRecord> rows, long line) {
        try {
            return rows.hasNext();
        } catch (UncheckedIOException e) {
            throw new InvalidInputException(
                    "the row after line "
                            + line
                            + " has a quote that does not fit: put a value with quotes in quotes,"
                            + " and double those in it",
                    e);
        }
    }

    private static String trimmed(String cell) {
        return PADDING.matcher(cell).replaceAll("");
    }
}
