package io.culver.standalone.backup;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes the files of a backup that are JSON. */
final class JsonFiles {
    private static final JsonMapper JSON =
            JsonMapper.builderWithJackson2Defaults()
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .build();

    private JsonFiles() {}

    /** Atomically, and durably. */
    static void write(Path file, Record value) throws IOException {
        PrivateFiles.write(
                file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n");
    }

    static <T> T read(Path file, Class<T> type) throws IOException {
        try {
            return JSON.readValue(Files.readAllBytes(file), type);
        } catch (JacksonException e) {
            throw damaged(file, e);
        }
    }

    static JsonNode tree(Path file) throws IOException {
        try {
            return JSON.readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw damaged(file, e);
        }
    }

    private static BackupException damaged(Path file, JacksonException e) {
        return new BackupException("%s is damaged: %s", file, e.getOriginalMessage());
    }
}
