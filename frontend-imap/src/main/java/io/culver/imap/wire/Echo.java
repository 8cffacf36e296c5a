package io.culver.imap.wire;

/**
 * Receives a command in the pieces that its parser has recognized. What the parser has not reached
 * is {@link Sensitivity#SECRET}.
 */
public interface Echo {

    /** A piece of a line, one character for each octet. */
    void piece(String octets, Sensitivity sensitivity);

    void literal(Frame.Literal literal, Sensitivity sensitivity);

    /** A message follows. May be called repeatedly; returns the stream to read it from. */
    LiteralStream message(LiteralStream stream);

    void end();
}
