package io.culver.transfer.list;

import io.culver.transfer.InvalidInputException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The columns of a kind of list.
 *
 * @param names the first is the one that each header must have
 * @param synonyms other words for them, in lower case and without spaces
 * @param needsHeader if not, a list without one has the columns in this order
 */
public record Columns(List<String> names, Map<String, String> synonyms, boolean needsHeader) {
    public Columns {
        names = List.copyOf(names);
        synonyms = Map.copyOf(synonyms);
    }

    /** The column of a word in a header, whatever its case, spaces and hyphens. */
    Optional<String> find(String written) {
        String word = written.toLowerCase(Locale.ROOT).replaceAll("[\\s\\h_:-]", "");
        return names.contains(word) ? Optional.of(word) : Optional.ofNullable(synonyms.get(word));
    }

    /**
     * @throws InvalidInputException if there is no such column
     */
    String get(String written) {
        return find(written)
                .orElseThrow(() ->
                        new InvalidInputException(
                                "unknown column \""
                                        + written
                                        + "\": there are "
                                        + String.join(", ", names)));
    }
}
