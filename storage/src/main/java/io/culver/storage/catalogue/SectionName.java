package io.culver.storage.catalogue;

/** The name of one section of the registry. Only a {@link Section} makes one. */
public final class SectionName {
    private final String text;

    SectionName(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    @Override
    public String toString() {
        return text;
    }
}
