package io.culver.imap.netty;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.session.Input;
import io.culver.runtime.memory.TransferClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Framing must find the same commands however the input is divided. */
public final class FramingFuzz {

    private FramingFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        for (boolean isTrusted : new boolean[] {false, true}) {
            List<Input> whole = inputs(octets, Math.max(1, octets.length), isTrusted);
            List<Input> cut = inputs(octets, 1, isTrusted);
            if (!whole.equals(cut)) {
                throw new AssertionError(whole + " is not " + cut);
            }
        }
    }

    private static List<Input> inputs(byte[] octets, int segment, boolean isTrusted) {
        var decoder =
                new FrameDecoder(
                        Grammar.of(List.of()),
                        () -> false,
                        () -> true,
                        UploadConfig.STANDARD,
                        FrontendLimits.STALL,
                        new LimitHits(new SimpleMeterRegistry()),
                        TransferClient.current());
        if (isTrusted) {
            decoder.trust();
        }
        var channel = new EmbeddedChannel(decoder);
        for (int at = 0; at < octets.length; at += segment) {
            int end = Math.min(octets.length, at + segment);
            channel.writeInbound(Unpooled.wrappedBuffer(Arrays.copyOfRange(octets, at, end)));
        }
        List<Input> inputs = new ArrayList<>();
        for (Input input = channel.readInbound(); input != null; input = channel.readInbound()) {
            inputs.add(input);
        }
        channel.finishAndReleaseAll();
        // A line that ends the connection may have been rejected for another fault before all of it
        // had arrived.
        if (inputs.size() > 1 && inputs.getLast() instanceof Input.Rejected last && last.isLast()) {
            inputs.removeIf(it -> it instanceof Input.Rejected earlier && !earlier.isLast());
        }
        return inputs;
    }
}
