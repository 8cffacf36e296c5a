package io.culver.node.frame.file;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Pack.DROPPED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for stored files. */
public final class FileSections {
    static final Section EARLIER_FILES =
            new Section(
                    "file",
                    "SHA-256 of the file's key",
                    "as in `file/HASH`",
                    new Bound("those stored without a hash", "the same; no upload reads them"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("after two days"))
                            .onRename("old name"),
                    Secrecy.encrypted("tasks and their files").by(Section.Key.OWNERS_KEY));

    static final Section FILES =
            new Section(
                    "file/HASH",
                    "SHA-256 of the file's key",
                    "name, size, owner, end; the octets are encrypted chunks in the blob store",
                    new Bound(
                            "a 1,024th of the files of two days",
                            "below 1,000 up to 100,000 files a day"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("after two days"))
                            .onRename("old name"),
                    Secrecy.alwaysEncrypted("tasks and their files").by(Section.Key.OWNERS_KEY));

    static final Section OWNED =
            new Section(
                    "files-of CALLER",
                    "`list`",
                    "the names of the caller's rows of files",
                    Bound.readByName("1, with up to 100 names"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("with the last file")),
                    Secrecy.NUMBERS);

    static final Section UPLOADS =
            new Section(
                    "uploads-XYZ",
                    Section.ACCOUNT_ID,
                    "uploads by JMAP that are in no mailbox",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(LOCAL, DROPPED, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.NUMBERS);

    public static final List<Section> ALL = List.of(EARLIER_FILES, FILES, OWNED, UPLOADS);

    private FileSections() {}
}
