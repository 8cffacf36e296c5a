package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.node.Operations;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RecordJson;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operations that are tasks only if their caller says so. */
class BackgroundOptionTest extends TaskFixture {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "domain add|\"domain\":\"a.example\"",
                "receiver add|\"name\":\"panel\"",
                "receiver add|\"name\":\"panel\",\"domain\":\"a.example\""
            })
    void aTaskAddsOnceAlsoIfItsNodeDiedAtTheEnd(String name, String arguments) throws IOException {
        TaskNode node = node("a");
        node.user(ADA);
        OperationType type = Operations.named(name).orElseThrow();
        Operation<?, ?> operation =
                RecordJson.readArguments(type, "{" + arguments + ",\"background\":true}");
        assertTrue(operation.isTask());
        assertFalse(RecordJson.readArguments(type, "{" + arguments + "}").isTask());
        var task =
                new Continuation() {
                    private Optional<Record> point = Optional.empty();

                    @Override
                    public void keep(Record next) {
                        point = Optional.of(next);
                    }

                    @Override
                    public <P extends Record> Optional<P> kept(Class<P> kind) {
                        return point.map(it -> RecordJson.readResult(kind, RecordJson.write(it)));
                    }
                };

        Record first = node.node.dispatcher().run(operation, OPERATOR, task, _ -> {});

        assertEquals(first, node.node.dispatcher().run(operation, OPERATOR, task, _ -> {}));
        assertEquals(
                Optional.of(MailError.ALREADY_EXISTS),
                node.finish(node.start(OPERATOR, operation)).error());
    }
}
