package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.DriverException;
import java.io.Serial;

/** An answer that cannot be that of its statement, whose outcome is therefore unknown. */
final class WrongAnswerException extends DriverException {
    @Serial private static final long serialVersionUID = 1;

    WrongAnswerException(String text) {
        super(text, null, null, true);
    }

    @Override
    public DriverException copy() {
        return new WrongAnswerException(String.valueOf(getMessage()));
    }
}
