package io.culver.node.feature.transfer;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.Version;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.frame.grpc.OperationsClient;
import io.grpc.Channel;
import java.util.Optional;

/** Checks the release of a service that is to get accounts. */
public final class Destinations {
    private Destinations() {}

    /**
     * Fails with {@code CANNOT} if the service is older than {@link Release#OLDEST_NEIGHBOUR}. It
     * would store the chunks of an account without looking at them, and could not read them
     * afterwards.
     *
     * @param service has the operator's token
     */
    public static void requireRecent(Channel service) {
        Optional<Version> version = new OperationsClient(service).run(new ShowCluster()).version();
        if (version.map(Release::of).orElse(Release.V0_1).isBefore(Release.OLDEST_NEIGHBOUR)) {
            throw new MailException(
                    MailError.CANNOT,
                    "the destination must run %s or later: upgrade it"
                            .formatted(Release.OLDEST_NEIGHBOUR));
        }
    }
}
