package io.culver.perf.report;

import java.util.ArrayList;
import java.util.Formatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Lines on linear scales that begin at 0, drawn as SVG. */
public final class LinePlot {
    private static final int WIDTH = 900;
    private static final int HEIGHT = 330;
    private static final int LEFT = 70;
    private static final int TOP = 40;
    private static final int PLOT_WIDTH = 560;
    private static final int PLOT_HEIGHT = 240;
    private static final int LEGEND_LINE = 22;
    private static final int STEPS = 5;
    private static final List<String> COLORS =
            List.of("#1f77b4", "#d62728", "#2ca02c", "#ff7f0e", "#9467bd");

    private final String title;
    private final String across;
    private final Map<String, List<Point>> lines = new LinkedHashMap<>();
    private final List<Mark> marks = new ArrayList<>();

    private record Point(double x, double y) {}

    private record Mark(double x, String text) {}

    /**
     * @param title what the vertical scale shows
     * @param across what the horizontal one shows
     */
    public LinePlot(String title, String across) {
        this.title = title;
        this.across = across;
    }

    public String title() {
        return title;
    }

    /** Continues a line. */
    public void add(String line, double x, double y) {
        lines.computeIfAbsent(line, _ -> new ArrayList<>()).add(new Point(x, y));
    }

    /** Adds a vertical line for an event. */
    public void mark(double x, String text) {
        marks.add(new Mark(x, text));
    }

    public String draw() {
        double right = end(Point::x);
        double top = end(Point::y);
        try (var svg = new Formatter(Locale.ROOT)) {
            svg.format(
                    "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\""
                            + " font-family=\"sans-serif\" font-size=\"12\">\n",
                    WIDTH, HEIGHT);
            svg.format("<rect width=\"%d\" height=\"%d\" fill=\"white\"/>\n", WIDTH, HEIGHT);
            text(svg, LEFT, 16, "font-weight=\"bold\"", title);
            drawScales(svg, right, top);
            for (Mark mark : marks) {
                double x = x(mark.x / right);
                svg.format(
                        "<path d=\"M%.1f %dv%d\" stroke=\"#777\" stroke-dasharray=\"4\"/>\n",
                        x, TOP, PLOT_HEIGHT);
                text(svg, x, TOP - 5, "text-anchor=\"middle\"", mark.text);
            }
            drawLines(svg, right, top);
            return svg.format("</svg>\n").toString();
        }
    }

    private void drawLines(Formatter svg, double right, double top) {
        int number = 0;
        for (Map.Entry<String, List<Point>> line : lines.entrySet()) {
            String color = COLORS.get(number++ % COLORS.size());
            svg.format("<polyline fill=\"none\" stroke=\"%s\" stroke-width=\"2\" points=\"", color);
            line.getValue().forEach(it -> svg.format("%.1f,%.1f ", x(it.x / right), y(it.y / top)));
            svg.format("\"/>\n");
            String fill = "fill=\"" + color + "\"";
            text(svg, LEFT + PLOT_WIDTH + 20, TOP + LEGEND_LINE * number, fill, line.getKey());
        }
    }

    private void drawScales(Formatter svg, double right, double top) {
        for (int step = 0; step <= STEPS; step++) {
            double share = (double) step / STEPS;
            svg.format("<path d=\"M%d %.1fh%d\" stroke=\"#ddd\"/>\n", LEFT, y(share), PLOT_WIDTH);
            text(svg, LEFT - 6, y(share) + 4, "text-anchor=\"end\"", label(share * top));
            text(svg, x(share), y(0) + 18, "text-anchor=\"middle\"", label(share * right));
        }
        text(svg, x(0.5), y(0) + 38, "text-anchor=\"middle\"", across);
    }

    private static String label(double value) {
        return String.format(Locale.ROOT, "%,.3f", value).replaceAll("\\.?0+$", "");
    }

    /** The end of a scale, such that its steps are 1, 2, 4, 6 or 8 times a power of ten. */
    private double end(ToDoubleFunction<Point> value) {
        double most =
                lines.values().stream().flatMap(List::stream).mapToDouble(value).max().orElse(0);
        double step = most > 0 ? most / STEPS : 1;
        double power = Math.pow(10, Math.floor(Math.log10(step)));
        return STEPS * power * (step <= power ? 1 : 2 * Math.ceil(step / power / 2));
    }

    private static void text(Formatter svg, double x, double y, String style, String text) {
        svg.format(
                "<text x=\"%.1f\" y=\"%.1f\" %s>%s</text>\n",
                x, y, style, text.replace("&", "&amp;").replace("<", "&lt;"));
    }

    private static double x(double share) {
        return LEFT + PLOT_WIDTH * share;
    }

    private static double y(double share) {
        return TOP + PLOT_HEIGHT * (1 - share);
    }
}
