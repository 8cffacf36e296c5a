package io.culver.standalone.log;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.List;
import java.util.Map;
import org.slf4j.event.KeyValuePair;

/**
 * Writes the facts of a thread as {@code key="value"}, except those that the line has among its own
 * details. JSON has both, in separate places.
 */
public final class FactsConverter extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
        var text = new StringBuilder();
        for (Map.Entry<String, String> fact : event.getMDCPropertyMap().entrySet()) {
            if (!isAmongDetails(fact, event)) {
                text.append(fact.getKey()).append("=\"").append(fact.getValue()).append("\" ");
            }
        }
        return text.toString();
    }

    private static boolean isAmongDetails(Map.Entry<String, String> fact, ILoggingEvent event) {
        List<KeyValuePair> details = event.getKeyValuePairs();
        return details != null && details.stream().anyMatch(it -> isSame(fact, it));
    }

    private static boolean isSame(Map.Entry<String, String> fact, KeyValuePair detail) {
        return fact.getKey().equals(detail.key)
                && String.valueOf(detail.value).equals(fact.getValue());
    }
}
