package io.culver.transfer.mailfile;

import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.Octets;
import java.util.List;
import java.util.Optional;

/**
 * A message of an import source or an export.
 *
 * @param where its place, as shown to the user, such as a path and an offset
 * @param octets the message with CRLF line ends
 * @param folder the name of its {@link FoundFolder}
 * @param otherFolders the names of other folders that contain the same message
 */
public record FoundMessage(
        String where,
        Octets octets,
        Flags flags,
        Optional<InternalDate> date,
        String folder,
        List<String> otherFolders) {
    public FoundMessage {
        otherFolders = List.copyOf(otherFolders);
    }

    /** A message in one folder. */
    public FoundMessage(
            String where, Octets octets, Flags flags, Optional<InternalDate> date, String folder) {
        this(where, octets, flags, date, folder, List.of());
    }
}
