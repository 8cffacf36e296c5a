package io.culver.mailbox.grpc;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.function.Executable;

/** Records the statements that a store sends, by their traces. */
final class Statements implements SpanProcessor {
    private final List<String> names = new CopyOnWriteArrayList<>();

    OpenTelemetry telemetry() {
        return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(this).build())
                .build();
    }

    /**
     * Returns the statements that were sent during the call, such as {@code INSERT keyspace.table},
     * sorted. A node reads its receivers and its domains every five seconds, whatever it serves: as
     * many reads of the registry are left out.
     */
    List<String> of(Executable call) throws Throwable {
        names.clear();
        long start = System.nanoTime();
        call.execute();
        List<String> sent = new ArrayList<>(names);
        long periods = 1 + Duration.ofNanos(System.nanoTime() - start).toSeconds() / 5;
        names.stream()
                .filter(it -> it.matches("SELECT \\w+\\.registry"))
                .limit(2 * periods)
                .forEach(sent::remove);
        return sent.stream().sorted().toList();
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
        names.add(span.getName());
    }

    @Override
    public boolean isStartRequired() {
        return true;
    }

    @Override
    public void onEnd(ReadableSpan span) {}

    @Override
    public boolean isEndRequired() {
        return false;
    }
}
