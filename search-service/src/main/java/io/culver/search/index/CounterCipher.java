package io.culver.search.index;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import org.apache.lucene.store.DataInput;
import org.apache.lucene.store.DataOutput;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts any range of the files of one index, by AES-256-CTR. For one thread at a
 * time. All files share the key, so its schedule is computed once.
 */
final class CounterCipher {
    private static final int BLOCK = 16;

    /** The octets of one step. The JDK would copy them if it worked in place. */
    private static final int STEP = 4096;

    private final IndexKey key;
    private final Cipher cipher;
    private final byte[] coded = new byte[STEP];

    /** The file and the position at which the cipher can continue without a new counter. */
    private @Nullable FileHeader file;

    private long position;

    CounterCipher(IndexKey key) {
        this.key = key;
        try {
            cipher = Cipher.getInstance("AES/CTR/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java has AES-CTR", e);
        }
    }

    void seek(FileHeader header, long at) throws IOException {
        if (header.equals(file) && position == at) {
            return;
        }
        ByteBuffer counter =
                ByteBuffer.allocate(BLOCK)
                        .putLong(header.saltHigh())
                        .putLong(header.saltLow() + at / BLOCK);
        try {
            cipher.init(Cipher.ENCRYPT_MODE, key.secret(), new IvParameterSpec(counter.array()));
        } catch (GeneralSecurityException e) {
            throw new IOException("the key of an index is refused", e);
        }
        int skipped = (int) (at % BLOCK);
        file = header;
        position = at - skipped;
        if (skipped > 0) {
            apply(counter.array(), 0, skipped, coded, 0);
        }
    }

    void decrypt(DataInput from, byte[] into, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += STEP) {
            int count = Math.min(STEP, length - done);
            from.readBytes(coded, 0, count);
            apply(coded, 0, count, into, offset + done);
        }
    }

    void encrypt(byte[] from, int offset, int length, DataOutput into) throws IOException {
        for (int done = 0; done < length; done += STEP) {
            int count = Math.min(STEP, length - done);
            apply(from, offset + done, count, coded, 0);
            into.writeBytes(coded, count);
        }
    }

    private void apply(byte[] from, int offset, int length, byte[] into, int at)
            throws IOException {
        try {
            position += cipher.update(from, offset, length, into, at);
        } catch (GeneralSecurityException e) {
            throw new IOException("a buffer is too short", e);
        }
    }
}
