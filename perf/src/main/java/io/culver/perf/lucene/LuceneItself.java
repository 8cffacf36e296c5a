package io.culver.perf.lucene;

import io.culver.mime.CaseFolding;
import io.culver.search.index.IndexFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.WildcardQuery;
import org.apache.lucene.store.FSDirectory;

/**
 * Runs Lucene's own wildcard queries on an index of the search service, on one thread. Their time
 * shows what the index itself costs.
 */
public final class LuceneItself implements AutoCloseable {
    /** The name under which a report lists these queries among the servers. */
    public static final String NAME = "Lucene itself";

    private static final double NANOS_IN_MILLI = 1_000_000;

    private final DirectoryReader index;

    private LuceneItself(DirectoryReader index) {
        this.index = index;
    }

    /** Opens the last commit of the largest index below a directory. */
    public static LuceneItself open(Path directory) throws IOException {
        DirectoryReader largest = null;
        for (Path path : indexes(directory)) {
            var reader = DirectoryReader.open(FSDirectory.open(path));
            if (largest == null || reader.numDocs() > largest.numDocs()) {
                largest = reader;
            }
        }
        if (largest == null) {
            throw new IllegalStateException("no index in " + directory);
        }
        return new LuceneItself(largest);
    }

    private static List<Path> indexes(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.getFileName().toString().startsWith("segments_"))
                    .map(Path::getParent)
                    .toList();
        }
    }

    /** A query, which only this class can read. */
    public static final class Search {
        private final Query query;

        private Search(Query query) {
            this.query = query;
        }
    }

    /** Messages in which a header field of this name contains the text. */
    public static Search header(String name, String part) {
        String prefix = IndexFields.headerPrefix(name).utf8ToString();
        return new Search(containing(IndexFields.HEADER, prefix, part));
    }

    /** Messages in which a word of the body contains the text. */
    public static Search body(String part) {
        return new Search(containing(IndexFields.BODY_TERMS, "", part));
    }

    /** Messages in which a word of the body or a header field contains the text. */
    public static Search text(String part) {
        return new Search(
                new BooleanQuery.Builder()
                        .add(body(part).query, BooleanClause.Occur.SHOULD)
                        .add(containing(IndexFields.HEADER, "", part), BooleanClause.Occur.SHOULD)
                        .build());
    }

    private static Query containing(String field, String prefix, String part) {
        String escaped = CaseFolding.fold(part).replaceAll("[*?\\\\]", "\\\\$0");
        return new WildcardQuery(new Term(field, prefix + "*" + escaped + "*"));
    }

    /**
     * Milliseconds to find all matching messages; empty if there are none. The newest messages may
     * not be committed yet.
     */
    public OptionalDouble millis(Search search) throws IOException {
        long begin = System.nanoTime();
        int found = new IndexSearcher(index).count(search.query);
        double millis = (System.nanoTime() - begin) / NANOS_IN_MILLI;
        return found == 0 ? OptionalDouble.empty() : OptionalDouble.of(millis);
    }

    @Override
    public void close() throws IOException {
        index.close();
    }
}
