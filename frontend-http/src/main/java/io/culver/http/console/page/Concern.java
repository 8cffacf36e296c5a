package io.culver.http.console.page;

import gg.jte.Content;
import java.util.List;

/**
 * One thing that needs attention, however many accounts or tasks it is about.
 *
 * @param cases the first of them
 */
public record Concern(Severity severity, Line title, List<Line> cases) {
    /** The worst first. */
    public enum Severity {
        /** Mail is refused or at risk, or soon will be. */
        URGENT,
        WARNING,
        NOTICE,
        /** Nothing is to be done. */
        FINE
    }

    public record Line(Content text, String link) {}
}
