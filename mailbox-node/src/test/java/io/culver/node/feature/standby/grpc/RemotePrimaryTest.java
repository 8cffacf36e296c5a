package io.culver.node.feature.standby.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.AccountId;
import io.culver.model.Secret;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.proto.mailbox.v1.SitesGrpc;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RemotePrimaryTest {
    @Test
    void aPrimaryWithoutBatchesIsNamedAsTooOld() throws IOException {
        String name = InProcessServerBuilder.generateName();
        Server earlier =
                InProcessServerBuilder.forName(name)
                        .addService(new SitesGrpc.SitesImplBase() {})
                        .build()
                        .start();
        var link = new SiteNetwork.Link(name, "", Secret.of("token"));
        var wanted = new Primary.Wanted(new AccountId(new UUID(1, 1)), Optional.empty(), true);
        try (var primary =
                new RemotePrimary(() -> InProcessChannelBuilder.forName(name).build(), link)) {
            var failure = assertThrows(LinkFailure.class, () -> primary.accounts(List.of(wanted)));
            assertEquals(LinkFailure.tooOld(name).getMessage(), failure.getMessage());
        } finally {
            earlier.shutdownNow();
        }
    }
}
