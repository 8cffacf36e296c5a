package io.culver.transfer.migration;

import io.culver.model.DataSize;
import io.culver.transfer.mailfile.FoundFolder;
import io.culver.transfer.mailfile.MailSource;
import io.culver.transfer.mailfile.MailVisitor;

/** An import source with one empty folder: creates the mailbox before the first message. */
record FolderWithoutMail(FoundFolder folder) implements MailSource {
    @Override
    public String describe() {
        return folder.name();
    }

    @Override
    public DataSize size() {
        return DataSize.ZERO;
    }

    @Override
    public void read(MailVisitor visitor) {
        visitor.folder(folder);
    }
}
