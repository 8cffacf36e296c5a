package io.culver.standalone.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver sieve}. */
@Tag("slow")
class SieveCommandTest {
    @TempDir private Path data;
    private CulverServer server;

    @BeforeEach
    void start() throws IOException {
        server = Commands.serve(data);
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private List<String> sieve(String command, String... arguments) {
        var all = new ArrayList<>(List.of("sieve", command, "--data=" + data, "ada"));
        all.addAll(List.of(arguments));
        return Commands.run(0, all.toArray(new String[0]));
    }

    @Test
    void readsTheFilesOfEditors() throws IOException {
        Path file = Files.writeString(data.resolve("script"), "\uFEFFkeep;\r\n");
        sieve("put", "work", file.toString());
        assertEquals(List.of("keep;"), sieve("get", "work"));

        Files.writeString(file, "keep;\n# später\n", StandardCharsets.ISO_8859_1);
        Commands.refuses("line 2 is not in UTF-8", "sieve", "check", file.toString());
        Files.writeString(file, "keep;", StandardCharsets.UTF_16);
        Commands.refuses("line 1 is not in UTF-8", "sieve", "check", file.toString());
        Commands.refuses("is a directory", "sieve", "check", data.toString());
    }

    @Test
    void managesScripts() throws IOException {
        Path file = Files.writeString(data.resolve("script"), "keep;\n");

        sieve("put", "work", file.toString());
        sieve("put", "away", file.toString());
        sieve("activate", "work");

        assertEquals(List.of("  away", "* work"), sieve("list"));
        assertEquals(List.of("keep;"), sieve("get", "away"));

        sieve("deactivate");

        assertEquals(List.of("  away", "  work"), sieve("list"));
        Files.writeString(file, "redirect;");
        Commands.refuses(
                "line 1, column 1: redirect needs an address", "sieve", "check", file.toString());
        Commands.refuses(
                "line 1, column 1: redirect needs an address",
                "sieve",
                "put",
                "--data=" + data,
                "ada",
                "work",
                file.toString());
        Commands.refuses(
                "There is no script of this name",
                "sieve",
                "activate",
                "--data=" + data,
                "ada",
                "missing");
    }
}
