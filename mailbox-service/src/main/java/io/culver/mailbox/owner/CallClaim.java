package io.culver.mailbox.owner;

import io.culver.runtime.WritePermit;
import io.grpc.Context;
import io.grpc.Metadata;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;

/**
 * The claim of the task for which the current thread works. Once it is lost, the task's requests
 * are refused. The check follows the read of the state on which a request is decided. So after the
 * task's successor has committed one entry, no request of the earlier node can be committed.
 */
public final class CallClaim {

    private static final Context.Key<WritePermit> KEY =
            Context.keyWithDefault("claim", WritePermit.NONE);

    /** Within one process, gRPC passes the stream of a header on without reading it. */
    private static final Metadata.Key<WritePermit> HEADER =
            Metadata.Key.of(
                    "culver-claim-bin",
                    new Metadata.BinaryStreamMarshaller<>() {
                        @Override
                        public InputStream toStream(WritePermit claim) {
                            return new Carrier(claim);
                        }

                        @Override
                        public WritePermit parseStream(InputStream stream) {
                            return stream instanceof Carrier it ? it.claim : WritePermit.NONE;
                        }
                    });

    private static final class Carrier extends ByteArrayInputStream {
        private final WritePermit claim;

        Carrier(WritePermit claim) {
            super(new byte[0]);
            this.claim = claim;
        }
    }

    private CallClaim() {}

    /** Has an effect only on calls within this process. */
    public static void put(WritePermit claim, Metadata headers) {
        headers.put(HEADER, claim);
    }

    /** The context with the claim of a call, if it has one. */
    public static Context addTo(Context context, Metadata headers) {
        WritePermit claim = headers.get(HEADER);
        return claim == null ? context : context.withValue(KEY, claim);
    }

    /** The permit of this thread, and the claim of its call: a scoped value does not cross gRPC. */
    static WritePermit permit() {
        WritePermit claim = KEY.get();
        return claim.equals(WritePermit.NONE)
                ? WritePermit.current()
                : WritePermit.allOf(List.of(WritePermit.current(), claim));
    }
}
