package io.culver.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ThreadDumpTest {
    /** A start that hangs on a virtual thread, which the JVM's usual dump leaves out. */
    static final class Hanging {
        private Hanging() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.startVirtualThread(Hanging::waitForTheSchema).join();
        }

        private static void waitForTheSchema() {
            System.out.println("waiting");
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    @Test
    void showsWhereAProcessHangsOrThatItHasEnded() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process =
                new ProcessBuilder(java, "-cp", "target/test-classes", Hanging.class.getName())
                        .start();
        try (var output = process.inputReader()) {
            assertEquals("waiting", output.readLine());
            String dump = ThreadDump.of(process);
            assertTrue(dump.contains("Hanging.waitForTheSchema"), dump);
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertEquals("The process has ended with status 137", ThreadDump.of(process));
    }
}
