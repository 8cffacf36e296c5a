package io.culver.operations.file;

import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.StoredFile;
import io.culver.operations.api.StoredFiles;

/** Succeeds if there is no such file. */
@Description(
        name = "file delete",
        right = Right.TOKEN,
        limitsItself = true,
        text = "Deletes a file that was uploaded or exported over HTTP, before it expires.")
public record DeleteFile(@Argument(label = "KEY", text = "The file's key.") String file)
        implements Operation<Operation.Done> {
    public DeleteFile {
        var _ = new StoredFile(file);
    }

    @Override
    public Audit audit() {
        return Audit.of("delete-file");
    }

    @Override
    public Done run(Services on) {
        StoredFiles files = on.get(StoredFiles.class);
        files.requireAccess(on.caller(), new StoredFile(file));
        files.delete(new StoredFile(file));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("file deleted");
    }
}
