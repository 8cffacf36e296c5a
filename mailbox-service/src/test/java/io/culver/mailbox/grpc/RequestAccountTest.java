package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.culver.proto.trust.OriginHeader;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestAccountTest {
    private final RunningService running = new RunningService();

    RequestAccountTest() throws IOException {}

    @AfterEach
    void stop() {
        running.close();
    }

    @Test
    void coversEveryMethodWithAnOperationId() {
        List<MethodDescriptor<?, ?>> changes =
                running.service.services().stream()
                        .flatMap(it -> it.getServiceDescriptor().getMethods().stream())
                        .filter(it -> RequestAccount.isChange(emptyRequest(it)))
                        .toList();

        assertTrue(changes.size() > 10);
        assertEquals(
                List.of(), changes.stream().filter(it -> !OriginHeader.belongsTo(it)).toList());
    }

    private static Message emptyRequest(MethodDescriptor<?, ?> method) {
        var requests = (MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller();
        return (Message) Objects.requireNonNull(requests.getMessagePrototype());
    }
}
