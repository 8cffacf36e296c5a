package io.culver.proto.dialogue;

/** Who has sent a line. */
public enum Side {
    CLIENT("C"),
    SERVER("S");

    private final String letter;

    Side(String letter) {
        this.letter = letter;
    }

    String letter() {
        return letter;
    }
}
