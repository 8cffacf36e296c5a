package io.culver.standalone.config;

import java.util.function.Supplier;

/** A setting, an option or an input file is invalid. The message is written for the user. */
public final class ConfigurationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ConfigurationException(String text) {
        super(text);
    }

    public ConfigurationException(String text, Throwable cause) {
        super(text, cause);
    }

    /**
     * Returns a value that is built from a setting. If it is invalid, the error begins with {@code
     * setting}.
     */
    public static <T> T check(String setting, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException(setting + ": " + wrong.getMessage(), wrong);
        }
    }
}
