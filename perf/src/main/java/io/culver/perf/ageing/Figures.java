package io.culver.perf.ageing;

import java.util.Locale;

/** What a run has counted, and which bounds it has passed. */
final class Figures {
    private final StringBuilder text = new StringBuilder();
    private boolean hasFailed;

    void note(String name, String value) {
        line("# " + name + ": " + value);
    }

    void add(String name, double value) {
        line(name + "\t" + String.format(Locale.ROOT, "%.3f", value));
    }

    void atMost(String name, double value, double bound) {
        add(name, value);
        if (Double.isNaN(value) || value > bound) {
            fail(name + " is above " + bound);
        }
    }

    void fail(String reason) {
        hasFailed = true;
        note("Failed", reason);
    }

    boolean hasFailed() {
        return hasFailed;
    }

    String text() {
        return text.toString();
    }

    private void line(String line) {
        System.out.println(line);
        text.append(line).append('\n');
    }
}
