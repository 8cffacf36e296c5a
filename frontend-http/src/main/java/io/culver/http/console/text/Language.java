package io.culver.http.console.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/** The texts of one language, from the file {@code TAG.properties} beside this class. */
public record Language(String tag, Map<String, String> texts) {
    /** The first one is for browsers that accept none of them. */
    public static final List<Language> ALL = List.of(read("en"), read("de"));

    public Language {
        texts = Map.copyOf(texts);
    }

    public static Optional<Language> of(String tag) {
        return ALL.stream().filter(it -> it.tag.equals(tag)).findFirst();
    }

    /** The best one for the header {@code Accept-Language}. RFC 9110 §12.5.4 */
    public static Language accepted(String header) {
        try {
            List<String> tags = ALL.stream().map(Language::tag).toList();
            return Optional.ofNullable(Locale.lookupTag(Locale.LanguageRange.parse(header), tags))
                    .flatMap(Language::of)
                    .orElse(ALL.getFirst());
        } catch (IllegalArgumentException _) {
            return ALL.getFirst();
        }
    }

    private static Language read(String tag) {
        try (InputStream file = Language.class.getResourceAsStream(tag + ".properties")) {
            var texts = new Properties();
            texts.load(
                    new InputStreamReader(
                            Objects.requireNonNull(file, tag), StandardCharsets.UTF_8));
            return new Language(
                    tag,
                    texts.stringPropertyNames().stream()
                            .collect(Collectors.toMap(key -> key, texts::getProperty)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Locale locale() {
        return Locale.forLanguageTag(tag);
    }

    public boolean has(String key) {
        return texts.containsKey(key);
    }

    public String text(String key) {
        String text = texts.get(key);
        if (text == null) {
            throw new IllegalStateException(tag + ".properties lacks " + key);
        }
        return text;
    }
}
