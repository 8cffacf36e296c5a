package io.culver.node.admin.upkeep.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SearchUpkeepTest {
    private final ManagedChannel nobody = InProcessChannelBuilder.forName("nobody").build();

    @AfterEach
    void close() {
        nobody.shutdownNow();
    }

    @Test
    void eachCommandNamesTheSearchNodeThatDoesNotAnswer() {
        var upkeep = new SearchUpkeep(Nodes.one(nobody));
        var ada = new AccountId(new UUID(0, 1));
        List<Executable> commands =
                List.of(
                        () -> {
                            var _ = upkeep.show(ada);
                        },
                        () -> upkeep.rebuild(ada, (_, _) -> {}),
                        () -> upkeep.verify(ada, (_, _) -> {}, _ -> {}));

        for (Executable it : commands) {
            assertEquals(
                    "The account's search node does not answer",
                    assertThrows(MailException.class, it).getMessage());
        }
    }
}
