package io.culver.perf.measure;

import static io.culver.perf.report.Target.atMost;

import io.culver.perf.lucene.LuceneItself;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.server.CulverProcess;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures SEARCH by each key that takes a text. The texts are parts of words, phrases and header
 * values from the mail itself, and each is used once. RFC 9051 §6.4.4
 */
public final class SearchTexts implements Measure {
    /** The time for texts of one kind, because some servers take seconds for each. */
    private static final Duration ENOUGH = Duration.ofSeconds(30);

    /** The time for searches before the measured ones, which warm up the server and Lucene. */
    private static final Duration WARMING = Duration.ofSeconds(5);

    /** Messages sampled for each measured text. */
    private static final int SAMPLES = 6;

    private static final Pattern COUNT = Pattern.compile("^\\* ESEARCH .*COUNT (\\d+)");

    private static final double HEADER_MILLIS = 10;
    private static final double TEXT_MILLIS = 50;

    private final Sizes sizes;

    /**
     * One kind of search.
     *
     * @param lucene the equivalent Lucene query, if there is one
     */
    private record Kind(
            String name,
            String keys,
            double millis,
            Function<MailSample, Stream<String>> texts,
            Optional<Function<String, LuceneItself.Search>> lucene) {}

    private static final List<Kind> KINDS =
            List.of(
                    header("SUBJECT", "Subject"),
                    header("FROM", "From"),
                    header("HEADER Message-ID", "Message-ID"),
                    partOfWord("BODY", LuceneItself::body),
                    words("BODY", 2),
                    words("BODY", 3),
                    partOfWord("TEXT", LuceneItself::text),
                    words("TEXT", 2),
                    words("SINCE 1-Jan-2000 UNDELETED TEXT", 2));

    private static Kind header(String key, String field) {
        return new Kind(
                key + ", a part",
                key,
                HEADER_MILLIS,
                mail -> mail.partOf(field),
                Optional.of(part -> LuceneItself.header(field, part)));
    }

    private static Kind partOfWord(String key, Function<String, LuceneItself.Search> lucene) {
        return new Kind(
                key + ", within a word",
                key,
                TEXT_MILLIS,
                MailSample::partOfWord,
                Optional.of(lucene));
    }

    private static Kind words(String keys, int count) {
        return new Kind(
                keys + ", " + count + " words",
                keys,
                TEXT_MILLIS,
                mail -> mail.words(count),
                Optional.empty());
    }

    public SearchTexts(Sizes sizes) {
        this.sizes = sizes;
    }

    @Override
    public String name() {
        return "SEARCH for texts from the mail";
    }

    /** The result of several searches. {@code matching} has only the texts that match a message. */
    private record Outcome(List<Double> millis, List<String> matching, long found) {}

    @Override
    public void run(MailServer server, Report report) throws IOException {
        try (ImapClient client = server.login()) {
            client.command("EXAMINE INBOX").orThrow();
            List<MailSample> mail =
                    MailSample.of(client, sizes.messages(), SAMPLES * sizes.repetitions());
            for (Kind kind : KINDS) {
                List<String> texts = mail.stream().flatMap(kind.texts).distinct().toList();
                int counted = Math.min(sizes.repetitions(), texts.size());
                var warming = search(kind, texts.subList(counted, texts.size()), WARMING, client);
                var outcome = search(kind, texts.subList(0, counted), ENOUGH, client);
                addFigures(kind, outcome, server, report);
                if (server instanceof CulverProcess culver && kind.lucene.isPresent()) {
                    measureLucene(kind, kind.lucene.get(), warming, outcome, culver, report);
                }
            }
        }
    }

    private static Outcome search(
            Kind kind, List<String> texts, Duration patience, ImapClient client) {
        List<Double> millis = new ArrayList<>();
        List<String> matching = new ArrayList<>();
        long[] found = {0};
        long begin = System.nanoTime();
        for (String text : texts) {
            if (System.nanoTime() - begin < patience.toNanos()) {
                long before = found[0];
                String command = "SEARCH RETURN (COUNT) " + kind.keys + " \"" + text + "\"";
                millis.add(
                        Timing.millis(() ->
                                Timing.run(client, command, line -> found[0] += count(line))));
                if (found[0] > before) {
                    matching.add(text);
                }
            }
        }
        return new Outcome(millis, matching, found[0]);
    }

    private void addFigures(Kind kind, Outcome outcome, MailServer server, Report report) {
        if (outcome.millis.isEmpty()) {
            report.remark(server.name(), "no text in the mail for SEARCH " + kind.name);
            return;
        }
        report.add(server.name(), quantity(kind), Samples.of(outcome.millis));
        report.remark(
                server.name(),
                outcome.millis.size()
                        + " texts for SEARCH "
                        + kind.name
                        + " found "
                        + outcome.found);
    }

    /**
     * Reads the count of an ESEARCH response, which may lack it if nothing matches. RFC 4731 §3.1
     */
    private static long count(ResponseLine line) {
        Matcher count = COUNT.matcher(line.text());
        return count.find() ? Long.parseLong(count.group(1)) : 0;
    }

    private Quantity quantity(Kind kind) {
        String messages = " (" + Sizes.grouped(sizes.messages()) + " messages)";
        return Quantity.of("SEARCH " + kind.name + messages, Unit.MILLISECONDS)
                .withTarget(atMost(kind.millis));
    }

    private void measureLucene(
            Kind kind,
            Function<String, LuceneItself.Search> query,
            Outcome warming,
            Outcome outcome,
            CulverProcess culver,
            Report report)
            throws IOException {
        List<Double> millis = new ArrayList<>();
        try (var lucene = LuceneItself.open(culver.data())) {
            for (String text : warming.matching) {
                var _ = lucene.millis(query.apply(text));
            }
            for (String text : outcome.matching) {
                lucene.millis(query.apply(text)).ifPresent(millis::add);
            }
        }
        if (!millis.isEmpty()) {
            report.add(LuceneItself.NAME, quantity(kind), Samples.of(millis));
        }
    }
}
