package io.culver.runtime.schedule;

import io.culver.model.LimitException;
import io.culver.model.MailError;
import io.culver.model.MailException;

/** Why a node sheds a call. Metrics count refusals by these names. */
public enum WorkLimit {
    OVERLOAD("The node is overloaded"),
    ACCOUNT_CALLS("The account has too many calls at once");

    private final String text;

    WorkLimit(String text) {
        this.text = text;
    }

    MailException refusal() {
        return new LimitException(this, MailError.UNAVAILABLE, text, Workload.QUEUE);
    }
}
