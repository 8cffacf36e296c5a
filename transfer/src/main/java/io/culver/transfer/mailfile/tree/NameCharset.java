package io.culver.transfer.mailfile.tree;

import io.culver.model.Utf8;
import java.nio.charset.Charset;
import java.util.Optional;

/** Decodes file names: as UTF-8 if they are valid, else by a code page that is given or guessed. */
public final class NameCharset {
    /** What Windows writes into zip files in Western Europe; the letters of IBM437 are in it. */
    static final Charset OF_DOS = Charset.forName("IBM850");

    static final Charset OF_UNIX = Charset.forName("windows-1252");

    private final Optional<Charset> given;
    private Optional<Charset> guessed = Optional.empty();

    public NameCharset(Optional<Charset> given) {
        this.given = given;
    }

    /** The code page by which a name was decoded although none was given. */
    public Optional<Charset> guessed() {
        return guessed;
    }

    String decode(byte[] name, Charset usual) {
        return Utf8.decode(name).orElseGet(() -> inCodePage(name, usual));
    }

    private String inCodePage(byte[] name, Charset usual) {
        if (given.isEmpty()) {
            guessed = Optional.of(usual);
        }
        return new String(name, given.orElse(usual));
    }
}
