package io.culver.perf.scale;

import java.io.Console;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Shows what the cases do, on standard error: on a terminal in one line that is redrawn each
 * second, otherwise in a line for each step.
 */
final class Progress implements AutoCloseable {
    private static final String CLEAR_LINE = "\r\033[K";
    private static final int COLUMNS = 79;

    private final int cases;
    private final long begin = System.nanoTime();
    private final boolean isTerminal;
    private final Map<ScaleCase, Supplier<String>> steps = new LinkedHashMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private int ended;

    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal since Java 25
    Progress(int cases) {
        this.cases = cases;
        Console console = System.console();
        isTerminal = console != null && console.isTerminal();
        if (isTerminal) {
            var _ = clock.scheduleAtFixedRate(this::redraw, 1, 1, TimeUnit.SECONDS);
        }
    }

    /**
     * Begins a step.
     *
     * @param text is read again for each drawing
     */
    synchronized void step(ScaleCase one, Supplier<String> text) {
        steps.put(one, text);
        if (!isTerminal) {
            System.err.println(head() + one.text() + ": " + text.get());
        }
    }

    synchronized void end(Findings findings) {
        ended++;
        steps.remove(findings.scaleCase());
        System.err.println((isTerminal ? CLEAR_LINE : "") + head() + findings.summary());
    }

    private synchronized void redraw() {
        String line =
                steps.entrySet().stream()
                        .map(it -> it.getKey().text() + ": " + it.getValue().get())
                        .toList()
                        .reversed()
                        .stream()
                        .collect(Collectors.joining("; ", head(), ""));
        System.err.print(CLEAR_LINE + line.substring(0, Math.min(line.length(), COLUMNS)));
    }

    private String head() {
        Duration passed = Duration.ofNanos(System.nanoTime() - begin);
        return String.format(
                Locale.ROOT,
                "[%d/%d %2d:%02d] ",
                ended,
                cases,
                passed.toMinutes(),
                passed.toSecondsPart());
    }

    @Override
    public void close() {
        clock.close();
        System.err.print(isTerminal ? CLEAR_LINE : "");
    }
}
