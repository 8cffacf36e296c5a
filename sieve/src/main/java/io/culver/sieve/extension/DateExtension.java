package io.culver.sieve.extension;

import io.culver.mime.SentDate;
import io.culver.model.RawText;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.FieldIndex;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** {@code date}: tests of dates in the header, and of the current date. RFC 5260 §4, §5 */
public final class DateExtension implements Grammar.Extension {
    /** {@code zone = ( "+" / "-" ) 4DIGIT} */
    private static final Pattern ZONE = Pattern.compile("[+-][0-9]{4}");

    @Override
    public void extend(Grammar grammar) {
        grammar.capability("date")
                .test("date", DateExtension::date)
                .test("currentdate", DateExtension::currentDate);
    }

    /**
     * {@code date [<":zone" <time-zone: string>> / ":originalzone"] [COMPARATOR] [MATCH-TYPE]
     * [INDEX] <header-name: string> <date-part: string> <key-list: string-list>}
     */
    private static Condition date(Arguments in) {
        Optional<ZoneId> zone = zone(in);
        boolean isOriginal = in.flag("originalzone");
        if (isOriginal && zone.isPresent()) {
            throw in.error("date has only one of :zone and :originalzone");
        }
        Matching matching = Matching.parse(in);
        FieldIndex index = FieldIndex.parse(in, "index");
        Template name = in.text("a header field");
        DatePart part = part(in);
        List<Template> keys = matching.keys(in, "a list of texts");
        return run -> {
            var fields = index.select(run.header().all(run, name.expand(run)));
            List<String> value =
                    fields.stream()
                            .limit(1)
                            .map(field -> dateIn(field.value()))
                            .flatMap(date -> moment(run, date, zone, isOriginal).stream())
                            .map(part::of)
                            .toList();
            return matching.matches(run, value, keys);
        };
    }

    /**
     * {@code currentdate [":zone" <time-zone: string>] [COMPARATOR] [MATCH-TYPE] <date-part:
     * string> <key-list: string-list>}
     */
    private static Condition currentDate(Arguments in) {
        Optional<ZoneId> zone = zone(in);
        Matching matching = Matching.parse(in);
        DatePart part = part(in);
        List<Template> keys = matching.keys(in, "a list of texts");
        return run -> {
            ZoneId shown = zone.orElse(run.clock().getZone());
            return matching.matches(
                    run, List.of(part.of(run.clock().instant().atZone(shown))), keys);
        };
    }

    private static Optional<ZoneId> zone(Arguments in) {
        return in.constant("zone", "date").map(zone -> offset(in, zone));
    }

    private static ZoneId offset(Arguments in, String zone) {
        String offset =
                zone.replaceFirst("^(-\\d\\d)-", "$1"); // SOGo repeats the sign before the minutes
        if (ZONE.matcher(offset).matches()) {
            try {
                return ZoneOffset.of(offset);
            } catch (DateTimeException e) {
                // reported below
            }
        }
        throw in.error("the zone must be an offset such as \"+0100\"");
    }

    private static DatePart part(Arguments in) {
        String name = in.constant(in.text("a date part"), "the date part");
        return DatePart.named(name)
                .orElseThrow(() -> in.error("unknown date part: \"" + name + "\""));
    }

    /** The date of a field; in a Received field it follows the last semicolon. */
    private static RawText dateIn(RawText value) {
        return new RawText(value.octets().substring(value.octets().lastIndexOf(';') + 1).strip());
    }

    private static Optional<ZonedDateTime> moment(
            Run run, RawText date, Optional<ZoneId> zone, boolean isOriginal) {
        Optional<Instant> moment = SentDate.moment(date);
        ZoneId shown = isOriginal ? SentDate.zone(date) : zone.orElse(run.clock().getZone());
        return moment.map(instant -> instant.atZone(shown));
    }
}
