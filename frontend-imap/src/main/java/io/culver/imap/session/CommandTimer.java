package io.culver.imap.session;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.ResponseCode;
import io.culver.imap.protocol.Signature;
import io.culver.proto.log.LogFacts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Records duration and result of every command, as a metric and as a trace. A command that waits
 * for its client or for a delay has several steps, of which only the last one has its result.
 */
public final class CommandTimer {

    /** They have their own metric, and also answer UNAVAILABLE to those who guess passwords. */
    private static final Set<String> LOGINS = Set.of("LOGIN", "AUTHENTICATE", "PASS", "AUTH");

    private final MeterRegistry meters;
    private final Tracer tracer;
    private final String protocol;
    private final String metric;

    public CommandTimer(MeterRegistry meters, Tracer tracer) {
        this(meters, tracer, "IMAP", "imap_command_seconds");
    }

    /** For POP3, whose commands LIST and NOOP must not be taken for those of IMAP. */
    public CommandTimer forPop3() {
        return new CommandTimer(meters, tracer, "POP3", "pop3_command_seconds");
    }

    private CommandTimer(MeterRegistry meters, Tracer tracer, String protocol, String metric) {
        this.protocol = protocol;
        this.metric = metric;
        this.meters = meters;
        this.tracer = tracer;
    }

    /**
     * Runs a step of a command as the root of a trace.
     *
     * @param operation identifies the command in logs
     */
    Reply time(Signature signature, String operation, Supplier<Reply> run) {
        Timer.Sample sample = Timer.start(meters);
        Span span =
                tracer.spanBuilder(protocol + " " + signature.name())
                        .setNoParent()
                        .setSpanKind(SpanKind.SERVER)
                        .setAttribute(LogFacts.OPERATION, operation)
                        .startSpan();
        try (Scope _ = span.makeCurrent()) {
            Reply reply = run.get();
            String result = result(reply);
            span.setAttribute("result", result);
            if (isFault(reply) && !LOGINS.contains(signature.name())) {
                meters.counter("imap_unavailable_total").increment();
            }
            sample.stop(
                    meters.timer(
                            metric,
                            "command",
                            signature.name().toLowerCase(Locale.ROOT),
                            "result",
                            result));
            return reply;
        } finally {
            span.end();
        }
    }

    private static String result(Reply reply) {
        return switch (reply) {
            case Reply.Finished(var status, _) -> status.kind().name().toLowerCase(Locale.ROOT);
            case Reply.Continued _ -> "continued";
            case Reply.Delayed _ -> "postponed";
            case Reply.Disconnect _ -> "bye";
        };
    }

    private static boolean isFault(Reply reply) {
        Optional<ResponseCode> code =
                switch (reply) {
                    case Reply.Finished(var status, _) -> status.code();
                    case Reply.Disconnect(var bye) -> bye.code();
                    case Reply.Continued _, Reply.Delayed _ -> Optional.empty();
                };
        return code.filter(it -> it == Code.UNAVAILABLE || it == Code.SERVERBUG).isPresent();
    }
}
