package io.culver.node.feature.hold.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;

/** The files of a search or an export, whose checksums have been verified. */
public record Unzipped(Map<String, String> files) {
    public static Unzipped of(InputStream archive) {
        Map<String, String> files = new LinkedHashMap<>();
        var sums = new StringBuilder();
        try (var zip = new ZipInputStream(archive)) {
            for (ZipEntry it = zip.getNextEntry(); it != null; it = zip.getNextEntry()) {
                byte[] octets = zip.readAllBytes();
                files.put(it.getName(), new String(octets, StandardCharsets.UTF_8));
                if (!it.getName().equals("SHA256SUMS")) {
                    sums.append(HexFormat.of().formatHex(Sha256.create().digest(octets)))
                            .append("  ")
                            .append(it.getName())
                            .append('\n');
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertEquals(sums.toString(), files.get("SHA256SUMS"));
        return new Unzipped(files);
    }

    /** The texts of the files whose names end like this, such as {@code .eml}. */
    public List<String> texts(String end) {
        return files.entrySet().stream()
                .filter(it -> it.getKey().endsWith(end))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** For each row of a table, these cells with a bar between them. */
    public List<String> rows(String table, String... columns) {
        List<String> rows = new ArrayList<>();
        var text = new StringReader(texts(table).getFirst().substring(1));
        try (var csv = CSVFormat.DEFAULT.builder().setHeader().get().parse(text)) {
            for (CSVRecord row : csv) {
                assertEquals(csv.getHeaderNames().size(), row.size());
                rows.add(Stream.of(columns).map(row::get).collect(Collectors.joining("|")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }
}
