package io.culver.perf.scale;

import io.culver.perf.report.FigureFormat;
import io.culver.perf.report.LinePlot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The figures of one case, with their targets, and its plots. */
public final class Findings {
    private final ScaleCase scaleCase;
    private final boolean bindsTimes;
    private final List<Figure> figures = new ArrayList<>();
    private final List<LinePlot> plots = new ArrayList<>();

    /** How a figure compares with its target. */
    enum Outcome {
        NO_TARGET(""),
        MET("yes"),
        MISSED("**no**"),
        /** A time on a machine whose cores the processes must share. */
        MISSED_UNBOUND("no; binds from eight cores on");

        final String text;

        Outcome(String text) {
            this.text = text;
        }
    }

    record Figure(String name, String measured, String wanted, Outcome outcome) {
        String row() {
            return "| %s | %s | %s | %s |\n".formatted(name, measured, wanted, outcome.text);
        }
    }

    Findings(ScaleCase scaleCase, boolean bindsTimes) {
        this.scaleCase = scaleCase;
        this.bindsTimes = bindsTimes;
    }

    void note(String name, double value) {
        note(name, number(value));
    }

    void note(String name, long count) {
        note(name, (double) count);
    }

    void note(String name, String text) {
        figures.add(new Figure(name, cell(text), "", Outcome.NO_TARGET));
    }

    void none(String name, long count) {
        none(name, (double) count);
    }

    void none(String name, double count) {
        judge(name, count, "0", count == 0, Outcome.MISSED);
    }

    void atMost(String name, double value, double bound) {
        judge(name, value, "≤ " + number(bound), value <= bound, Outcome.MISSED);
    }

    void atLeast(String name, double value, double bound) {
        judge(name, value, "≥ " + number(bound), value >= bound, Outcome.MISSED);
    }

    /** A target that binds only on a large machine. */
    void timeAtMost(String name, double value, double bound) {
        judge(name, value, "≤ " + number(bound), value <= bound, missedTime());
    }

    /** A target that binds only on a large machine. */
    void rateAtLeast(String name, double value, double bound) {
        judge(name, value, "≥ " + number(bound), value >= bound, missedTime());
    }

    private Outcome missedTime() {
        return bindsTimes ? Outcome.MISSED : Outcome.MISSED_UNBOUND;
    }

    private void judge(String name, double value, String wanted, boolean isMet, Outcome missed) {
        figures.add(new Figure(name, number(value), wanted, isMet ? Outcome.MET : missed));
    }

    /** Records that the case did not get to its end. */
    void fail(Throwable cause) {
        String reason = cause.toString().lines().findFirst().orElse("");
        figures.add(new Figure("the case failed", cell(reason), "", Outcome.MISSED));
    }

    void add(LinePlot plot) {
        plots.add(plot);
    }

    static String number(double value) {
        return value == Math.rint(value)
                ? String.format(Locale.ROOT, "%,.0f", value)
                : FigureFormat.number(value);
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replace('\n', ' ');
    }

    public ScaleCase scaleCase() {
        return scaleCase;
    }

    List<LinePlot> plots() {
        return List.copyOf(plots);
    }

    /** Whether no target that binds was missed. */
    public boolean isMet() {
        return figures.stream().noneMatch(it -> it.outcome == Outcome.MISSED);
    }

    /** Whether anything was compared with a target. */
    public boolean isJudged() {
        return figures.stream().anyMatch(it -> it.outcome != Outcome.NO_TARGET);
    }

    String verdict() {
        if (!isJudged()) {
            return "not measured";
        }
        return isMet() ? "passed" : "FAILED";
    }

    /** The verdict, and a line for each missed target. */
    String summary() {
        return figures.stream()
                .filter(it -> it.outcome == Outcome.MISSED)
                .map(it -> "\n    %s: %s  %s".formatted(it.name, it.measured, wanted(it)))
                .collect(Collectors.joining("", scaleCase.text() + ": " + verdict(), ""));
    }

    private static String wanted(Figure figure) {
        return figure.wanted.isEmpty() ? "" : "(wanted: " + figure.wanted + ")";
    }

    /** All figures as Markdown. */
    public String table() {
        String head = "| Figure | Measured | Wanted | Reached |\n| --- | --- | --- | --- |\n";
        return figures.stream().map(Figure::row).collect(Collectors.joining("", head, ""));
    }
}
