package io.culver.node.frame.file;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Round;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Files that operations read and write. */
public record FileTopic(ChunkedFiles files) implements Topic {
    public static final Commands<FileTopic> COMMANDS =
            new Commands<>(
                    List.of(DeleteFile.class, DeleteOwnFiles.class),
                    Map.of("file", "Deletes the files of HTTP clients."));

    public static FileTopic of(MailboxService core) {

        return new FileTopic(
                new ChunkedFiles(
                        core.accounts().store().registry(),
                        core.mail().store().blobs().uncached(),
                        core.mail().store().marks(),
                        core.node().clock(),
                        core.node().random()));
    }

    @Override
    public List<Round> rounds() {
        Duration hour = Duration.ofHours(1);
        return List.of(
                Round.every(
                                hour,
                                "files",
                                pass -> pass.forEachOwn(DirectorySlice.ALL, files::sweep))
                        .firstAfter(hour));
    }
}
