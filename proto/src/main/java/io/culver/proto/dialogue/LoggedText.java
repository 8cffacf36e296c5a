package io.culver.proto.dialogue;

/**
 * A message, script or other text of many lines in a dialogue. Its beginning is logged if it is
 * shown; of the rest, only the size.
 */
public final class LoggedText {

    private final DialogueLog log;
    private final Side side;
    private final StringBuilder line = new StringBuilder();
    private int linesLeft;
    private long hidden;

    public LoggedText(DialogueLog log, Side side, boolean isShown) {
        this.log = log;
        this.side = side;
        this.linesLeft = isShown ? DialogueLimits.TEXT_LINES : 0;
    }

    /** Adds the next octets. Long lines are wrapped. */
    public void add(byte[] octets, int from, int to) {
        int at = from;
        for (; at < to && linesLeft > 0; at++) {
            if (octets[at] == '\n') {
                boolean hasCr = !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
                line.setLength(line.length() - (hasCr ? 1 : 0));
                endLine();
            } else if (line.append((char) (octets[at] & 0xFF)).length() == DialogueLimits.LINE) {
                endLine();
            }
        }
        hidden += to - at;
    }

    private void endLine() {
        log.textLine(side, line.toString());
        line.setLength(0);
        linesLeft--;
    }

    public void end() {
        if (!line.isEmpty()) {
            endLine();
        }
        if (hidden > 0) {
            log.textLine(side, "<" + hidden + " octets hidden>");
            hidden = 0;
        }
    }
}
