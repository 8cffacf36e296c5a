package io.culver.mime;

import java.io.IOException;
import java.io.Reader;
import java.util.Optional;

/** A text that is made block by block, as it is read. */
final class BlockReader extends Reader {
    private final Blocks blocks;
    private String block = "";
    private int at;

    /** Makes the blocks. */
    interface Blocks {
        /** Absent after the last one. */
        Optional<String> next() throws IOException;
    }

    BlockReader(Blocks blocks) {
        this.blocks = blocks;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        while (at == block.length() && length > 0) {
            Optional<String> next = blocks.next();
            if (next.isEmpty()) {
                return -1;
            }
            block = next.get();
            at = 0;
        }
        int count = Math.min(length, block.length() - at);
        block.getChars(at, at + count, target, offset);
        at += count;
        return count;
    }

    @Override
    public void close() {}
}
