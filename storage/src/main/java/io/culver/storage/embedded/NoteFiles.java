package io.culver.storage.embedded;

import io.culver.file.PrivateFiles;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.StoreNotes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The notes of an embedded store: a file for each, with the note's name, in its directory. */
record NoteFiles(Path directory) implements StoreNotes {
    @Override
    public String place() {
        return directory.toAbsolutePath().normalize().toString();
    }

    @Override
    public Map<Note, String> read() {
        Map<Note, String> notes = new EnumMap<>(Note.class);
        try {
            for (Note note : Note.values()) {
                if (Files.exists(file(note))) {
                    byte[] text = Files.readAllBytes(file(note));
                    notes.put(note, new String(text, StandardCharsets.UTF_8).strip());
                }
            }
        } catch (IOException e) {
            throw unusable(e);
        }
        return notes;
    }

    @Override
    public void write(Note note, String text) {
        try {
            PrivateFiles.write(file(note), text + "\n");
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    @Override
    public Optional<StoreNotes> at(String place) {
        try {
            var other = new NoteFiles(Path.of(place));
            boolean isUsable =
                    Files.isReadable(other.file(Note.ID)) && Files.isWritable(other.directory);
            return isUsable ? Optional.of(other) : Optional.empty();
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    @Override
    public Use use() {
        try {
            Optional<LastSync> lock = LastSync.lock(directory);
            lock.ifPresent(LastSync::close);
            return lock.isPresent() ? Use.UNUSED : Use.SERVED;
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    @Override
    public String wayBack() {
        return "delete the file " + file(Note.SUCCESSOR).toAbsolutePath().normalize();
    }

    Path file(Note note) {
        return directory.resolve(note.name());
    }

    private MailException unusable(IOException e) {
        return new MailException(
                MailError.UNAVAILABLE, "Cannot use the files in %s (%s)".formatted(directory, e));
    }
}
