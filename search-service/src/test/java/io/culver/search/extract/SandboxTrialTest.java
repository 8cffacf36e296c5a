package io.culver.search.extract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.testkit.PoorKernel;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a kernel that refuses takes a part of the sandbox away. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class SandboxTrialTest {
    /** Takes the server's place, and prints the result. */
    static final class Server {
        public static void main(String[] arguments) {
            try {
                System.out.print(SandboxTrial.OF_THIS_PROCESS.run());
            } catch (IOException _) {
                System.out.print(SandboxTrial.OF_THIS_PROCESS.result().isEmpty() ? "none yet" : "");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "LANDLOCK_DISABLED, SYSTEM_CALLS",
        "LANDLOCK_FORBIDDEN, SYSTEM_CALLS",
        "LANDLOCK_KILLS, SYSTEM_CALLS",
        "WITHOUT_SECCOMP, NONE",
        "OUT_OF_MEMORY, none yet"
    })
    void findsWhatTheKernelOffers(PoorKernel kernel, String result) throws Exception {
        List<String> command = new ArrayList<>(kernel.wrapper());
        command.addAll(
                List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName()));
        Process server = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
        assertEquals(
                result, new String(server.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, server.waitFor());
    }
}
