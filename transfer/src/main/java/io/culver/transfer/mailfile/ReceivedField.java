package io.culver.transfer.mailfile;

import io.culver.mime.HeaderBlock;
import io.culver.mime.SentDate;
import io.culver.model.InternalDate;
import io.culver.model.RawText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the date of receipt from a message's Received or Date field. */
final class ReceivedField {
    private static final Pattern ZONE = Pattern.compile("\\d\\s+([+-]\\d{4})\\b");

    private ReceivedField() {}

    /**
     * The date in the first Received field, which the last server added; else Date. RFC 5322 §3.6.7
     */
    static Optional<InternalDate> of(HeaderBlock header) {
        return header.value("Received")
                .map(RawText::octets)
                .filter(trace -> trace.indexOf(';') >= 0)
                .flatMap(trace -> date(trace.substring(trace.lastIndexOf(';') + 1)))
                .or(() -> header.value("Date").map(RawText::octets).flatMap(ReceivedField::date));
    }

    private static Optional<InternalDate> date(String text) {
        return SentDate.moment(new RawText(text))
                .filter(moment -> moment.isAfter(Instant.EPOCH))
                .map(moment -> new InternalDate(moment, zone(text)));
    }

    private static ZoneOffset zone(String text) {
        Matcher zone = ZONE.matcher(text);
        try {
            return zone.find() ? ZoneOffset.of(zone.group(1)) : ZoneOffset.UTC;
        } catch (DateTimeException beyondAllZones) {
            return ZoneOffset.UTC;
        }
    }
}
