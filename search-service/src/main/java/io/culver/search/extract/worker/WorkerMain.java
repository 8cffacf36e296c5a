package io.culver.search.extract.worker;

import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.WorkerExit;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The main class of a worker. Reads documents from standard input and writes the text of each to
 * standard output, until the input ends.
 */
public final class WorkerMain {
    /**
     * The URL schemes that Java itself needs. All others are refused, because they may use the
     * network.
     */
    private static final Set<String> LOCAL = Set.of("file", "jar", "jrt");

    private final DataInputStream in;
    private final DataOutputStream out;
    private final DocumentParser parser;
    private final Path spool = Path.of("document");

    private WorkerMain(DataInputStream in, DataOutputStream out, DocumentParser parser) {
        this.in = in;
        this.out = out;
        this.parser = parser;
    }

    /**
     * Runs the worker.
     *
     * @param arguments the longest text, in characters
     */
    public static void main(String[] arguments)
            throws IOException, InterruptedException, ExecutionException {
        refuseNetwork();
        var out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out));
        System.setOut(System.err); // keeps output of libraries out of the responses
        new WorkerMain(
                        new DataInputStream(new BufferedInputStream(System.in)),
                        new DataOutputStream(out),
                        new DocumentParser(Integer.parseInt(arguments[0])))
                .run();
    }

    /** Documents can refer to others by URL, which must not be fetched even without a sandbox. */
    private static void refuseNetwork() {
        URL.setURLStreamHandlerFactory(
                protocol -> LOCAL.contains(protocol) ? null : new NoNetwork());
    }

    private void run() throws IOException, InterruptedException, ExecutionException {
        ExecutorService listener =
                Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
        new DocumentText("", Optional.empty()).writeTo(out); // reports that the worker is ready
        DocumentHead head = nextHead();
        while (true) {
            receive();
            // Listening meanwhile ends a worker that a document keeps busy when its server dies.
            Future<DocumentHead> next = listener.submit(this::nextHead);
            DocumentText text = answer(head);
            Files.delete(spool); // users' documents must not stay on the disk
            text.writeTo(out);
            head = next.get();
        }
    }

    private DocumentHead nextHead() throws IOException {
        try {
            return DocumentHead.readFrom(in);
        } catch (EOFException _) {
            throw WorkerExit.ORPHAN.halt();
        }
    }

    private void receive() throws IOException {
        try (OutputStream file = Files.newOutputStream(spool)) {
            for (int length = in.readInt(); length > 0; length = in.readInt()) {
                if (length > DocumentHead.CHUNK_MAX) {
                    throw new StreamCorruptedException("chunk is too long");
                }
                file.write(in.readNBytes(length));
            }
        } catch (EOFException | StreamCorruptedException ofInput) {
            throw ofInput;
        } catch (IOException _) {
            throw WorkerExit.DISK.halt(); // a crash would be blamed on the document
        }
    }

    private DocumentText answer(DocumentHead head) throws IOException {
        try {
            return head.isLong() ? parser.parseLong(head, spool, out) : parser.parse(head, spool);
        } catch (StackOverflowError _) {
            // Libraries may be in an inconsistent state: the next document gets another process.
            throw WorkerExit.DEPTH.halt();
        }
    }
}
