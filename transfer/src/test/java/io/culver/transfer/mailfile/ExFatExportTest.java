package io.culver.transfer.mailfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.Octets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports to the file system of most USB disks. Needs root, exfatprogs and exfat-fuse. */
@Tag("slow")
class ExFatExportTest {
    private static final List<String> FOLDERS = List.of("", "Triage: urgent?", "etc.", "etc./a");

    @TempDir private Path folder;

    @Test
    void usesNamesThatTheDiskAllows() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(
                shell(
                        "truncate -s 32M image && mkfs.exfat image && loop=$(losetup -f --show image)"
                                + " && { mount.exfat-fuse $loop disk; mounted=$?; losetup -d $loop;"
                                + " exit $mounted; }"),
                "cannot mount exFAT");
        try {
            export(new MaildirSink(disk.resolve("maildir")));
            export(new MboxSink(disk.resolve("mbox")));
            for (String format : List.of("maildir", "mbox")) {
                Collected found = Collected.from(disk.resolve(format));
                assertEquals(
                        FOLDERS,
                        found.messages.stream().map(FoundMessage::folder).sorted().toList());
                assertEquals(List.of("[\\Seen]"), found.flags().stream().distinct().toList());
            }
        } finally {
            var _ = shell("umount --lazy disk");
        }
    }

    private static void export(MailSink sink) throws IOException {
        Octets octets = Octets.wrap("Subject: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        try (sink) {
            for (String name : FOLDERS) {
                sink.write(
                        new FoundMessage("", octets, Flags.of(Flag.SEEN), Optional.empty(), name));
            }
        }
    }

    private boolean shell(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
