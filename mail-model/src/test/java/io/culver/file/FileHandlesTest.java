package io.culver.file;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileHandlesTest {
    /** What an idle process with all roles and two processors has open. */
    private static final int IDLE = 350;

    @ParameterizedTest
    @CsvSource({"1024, 200", "4096, 1900", "16000, 10256", "65536, 50000", "1048576, 900000"})
    void theSharesFitIntoTheLimitAndLeaveMostToClients(int limit, int clients) {
        FileHandles handles = FileHandles.of(limit, 2);
        int shares =
                Stream.of(
                                handles.clients(),
                                handles.deliveries(),
                                handles.spools(),
                                handles.questions(),
                                handles.http(),
                                handles.commands(),
                                handles.monitoring())
                        .mapToInt(HandleShare::size)
                        .sum();
        assertTrue(IDLE + handles.store() + 4 * handles.indexes() + shares < limit);
        assertTrue(handles.clients().size() >= clients, () -> "" + handles.clients().size());
        assertTrue(handles.deliveries().size() > 20, "Postfix opens as many");
    }
}
