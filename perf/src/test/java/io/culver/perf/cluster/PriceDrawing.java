package io.culver.perf.cluster;

import java.util.Collections;
import java.util.Map;

/** Capacity's prices for a million mailboxes as bars, in SVG. */
final class PriceDrawing {
    private static final int LEFT = 265;
    private static final int LONGEST = 385;
    private static final int LINE = 26;
    private static final String GRAY = "#6b7785";

    /** By the words before a label's colon. */
    private static final Map<String, String> COLORS =
            Map.of("Cassandra", "#0072b2", "the bucket", "#e69f00", "Culver", "#009e73");

    private final StringBuilder shapes = new StringBuilder();
    private int y;

    private PriceDrawing() {}

    static String of(CapacityPage page) {
        var drawing = new PriceDrawing();
        drawing.bars("What a million mailboxes cost in a month (calculated)", page.column("Total"));
        drawing.bars("Where the money goes with a bucket (on a larger scale)", page.column("Part"));
        return """
        <svg xmlns="http://www.w3.org/2000/svg" width="740" height="%s" font-family="Helvetica, Arial, sans-serif" font-size="14">
        <rect width="100%%" height="100%%" fill="white"/>
        %s</svg>
        """
                .formatted(drawing.y + LINE / 2, drawing.shapes);
    }

    private void bars(String title, Map<String, Double> prices) {
        y += LINE;
        text(16, "font-weight='bold'", title);
        double most = Collections.max(prices.values());
        prices.forEach((label, price) -> {
            y += LINE;
            long width = Math.round(LONGEST * price / most);
            String color = COLORS.getOrDefault(label.replaceFirst(":.*", ""), GRAY);
            text(LEFT - 8, "text-anchor='end'", label);
            shapes.append(
                    "<rect x='%s' y='%s' width='%s' height='18' fill='%s'/>\n"
                            .formatted(LEFT, y - 14, width, color));
            text(LEFT + width + 8, "text-anchor='start'", CapacityPage.price(price));
        });
        y += LINE / 2;
    }

    private void text(long x, String style, String text) {
        shapes.append("<text x='%s' y='%s' %s>%s</text>\n".formatted(x, y, style, text));
    }
}
