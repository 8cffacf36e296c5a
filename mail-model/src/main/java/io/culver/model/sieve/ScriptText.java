package io.culver.model.sieve;

/** The text of a Sieve script, as an operator's command takes it from a file. */
public record ScriptText(String value) {
    @Override
    public String toString() {
        return value;
    }
}
