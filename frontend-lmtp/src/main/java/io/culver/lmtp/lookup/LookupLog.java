package io.culver.lmtp.lookup;

import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.proto.log.LogText;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts lookups, and logs those without an answer. */
final class LookupLog {
    private static final Logger log = LoggerFactory.getLogger(LookupLog.class);

    private final MeterRegistry meters;

    LookupLog(MeterRegistry meters) {
        this.meters = meters;
    }

    void answered(String question, String address, boolean isYes) {
        String result = isYes ? "yes" : "no";
        count(question, result);
        if (log.isDebugEnabled()) {
            log.atDebug()
                    .addKeyValue("question", question)
                    .addKeyValue("address", LogText.of(address, LoginName.MAX_LENGTH))
                    .addKeyValue("result", result)
                    .log("Lookup answered");
        }
    }

    void deferred(String question, String address, RuntimeException failure) {
        if (failure instanceof MailException it && it.has(Cause.DOUBTFUL_RECIPIENT)) {
            count(question, "waiting"); // no fault, and spammers decide how often it happens
            return;
        }
        count(question, "deferred");
        var line =
                log.atWarn()
                        .addKeyValue("question", question)
                        .addKeyValue("address", LogText.of(address, LoginName.MAX_LENGTH));
        (failure instanceof MailException
                        ? line.addKeyValue("reason", failure.getMessage())
                        : line.setCause(failure))
                .log("Lookup not answered; the MTA defers the mail");
    }

    void malformed(String reason) {
        count("other", "malformed");
        log.atWarn()
                .addKeyValue("reason", reason)
                .log("Lookup refused; check the configuration of the MTA");
    }

    private void count(String question, String result) {
        meters.counter("lmtp_lookups_total", "question", question, "result", result).increment();
    }
}
