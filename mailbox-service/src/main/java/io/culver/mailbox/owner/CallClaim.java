package io.culver.mailbox.owner;

import io.culver.mailbox.domain.Request;
import io.grpc.Context;
import io.grpc.Metadata;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.function.BooleanSupplier;

/**
 * The claim of the task for which the current thread works. Once it is lost, the task's requests
 * are refused. The check follows the read of the state on which a request is decided. So after the
 * task's successor has committed one entry, no request of the earlier node can be committed.
 */
public final class CallClaim {

    private static final Context.Key<BooleanSupplier> KEY =
            Context.keyWithDefault("claim", () -> false);

    /** Within one process, gRPC passes the stream of a header on without reading it. */
    private static final Metadata.Key<BooleanSupplier> HEADER =
            Metadata.Key.of(
                    "culver-claim-bin",
                    new Metadata.BinaryStreamMarshaller<>() {
                        @Override
                        public InputStream toStream(BooleanSupplier isLost) {
                            return new Carrier(isLost);
                        }

                        @Override
                        public BooleanSupplier parseStream(InputStream stream) {
                            return stream instanceof Carrier it ? it.isLost : () -> false;
                        }
                    });

    private static final class Carrier extends ByteArrayInputStream {
        private final BooleanSupplier isLost;

        Carrier(BooleanSupplier isLost) {
            super(new byte[0]);
            this.isLost = isLost;
        }
    }

    private CallClaim() {}

    /** Has an effect only on calls within this process. */
    public static void put(BooleanSupplier isLost, Metadata headers) {
        headers.put(HEADER, isLost);
    }

    /** The context with the claim of a call, if it has one. */
    public static Context addTo(Context context, Metadata headers) {
        BooleanSupplier isLost = headers.get(HEADER);
        return isLost == null ? context : context.withValue(KEY, isLost);
    }

    /**
     * Tells whether the request has lost its claim. Reserved ids serve all sessions, and need none.
     */
    static BooleanSupplier lossOf(Request request) {
        return request instanceof Request.ReserveEmailIds ? () -> false : KEY.get();
    }
}
