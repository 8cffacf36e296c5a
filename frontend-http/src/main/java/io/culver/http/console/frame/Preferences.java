package io.culver.http.console.frame;

import io.culver.http.console.text.Language;
import io.culver.http.console.text.Words;
import io.culver.http.web.Request;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** What a reader has chosen in this browser. Where that is nothing, the browser decides. */
public record Preferences(
        Optional<Language> language, Optional<String> theme, Optional<ZoneId> zone) {
    public static final List<String> THEMES = List.of("light", "dark");
    public static final List<String> ZONES =
            ZoneId.getAvailableZoneIds().stream().sorted().toList();

    /** Skips what it does not know. */
    public static Preferences of(
            Optional<String> language, Optional<String> theme, Optional<String> zone) {
        return new Preferences(
                language.flatMap(Language::of), theme.filter(THEMES::contains), zone(zone));
    }

    static Preferences in(Request request) {
        return of(Cookie.LANGUAGE.in(request), Cookie.THEME.in(request), Cookie.ZONE.in(request));
    }

    private static Optional<ZoneId> zone(Optional<String> name) {
        return name.filter(ZONES::contains).map(ZoneId::of);
    }

    Words words(Request request, Instant now) {
        return new Words(
                language.orElseGet(
                        () -> Language.accepted(request.header("accept-language").orElse(""))),
                zone.or(() -> zone(Cookie.BROWSER_ZONE.in(request))).orElse(ZoneId.of("UTC")),
                now);
    }
}
