package io.culver.node.frame.file;

import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;

/** Succeeds if there is no such file. */
@Description(
        name = "file delete",
        audit = "delete-file",
        right = Right.TOKEN,
        limitsItself = true,
        atStandby = true,
        text = "Deletes a file that was uploaded or exported over HTTP, before it expires.")
public record DeleteFile(@Argument(label = "KEY", text = "The file's key.") String file)
        implements Operation<FileTopic, Operation.Done> {
    public DeleteFile {
        var _ = new StoredFile(file);
    }

    @Override
    public Done run(Call<FileTopic> on) {
        on.topic().files().delete(on.caller(), new StoredFile(file));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("file deleted");
    }
}
