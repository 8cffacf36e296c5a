package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A new {@link World} in memory for each test. */
abstract class WorldFixture {
    @TempDir Path folder;
    World world;

    @BeforeEach
    void open() {
        world = new World(Stores.MEMORY, folder, Set.of());
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** Lets the first node die at the first such write of an operation. */
    @CanIgnoreReturnValue
    MailError dieAt(String write, String line) {
        world.knife.aim(1, Fault.DEAD, it -> it.startsWith(write));
        MailError error =
                assertThrows(MailException.class, () -> world.run(world.first, line)).error();
        assertTrue(world.knife.hasKilled());
        return error;
    }

    JsonNode result(String line) {
        return World.parse(world.run(world.second, line));
    }
}
