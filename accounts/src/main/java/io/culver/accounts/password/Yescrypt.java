package io.culver.accounts.password;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.engines.Salsa20Engine;

/**
 * The key derivation of yescrypt 1.0, in the flavour that Linux systems use: one lane, no ROM,
 * S-boxes of 12 KiB. Neither the JDK nor Bouncy Castle has it. It extends scrypt. RFC 7914
 */
final class Yescrypt {
    private static final int KEY_OCTETS = 32;

    /** Words of the input of Salsa20; a block has an even number of such pieces. */
    private static final int PIECE = 16;

    private static final int BOX_WORDS = 1_024;
    private static final int ROUNDS = 6;

    /** The current block. The words of each piece are in the order of {@link #shuffled}. */
    private final int[] block;

    private final int[] salsaInput = new int[PIECE];
    private final int[] salsaOutput = new int[PIECE];

    // Two S-boxes are read and one is written; they change roles after each piece.
    private int[] added = {};
    private int[] xored = {};
    private int[] written = {};
    private int writtenAt;

    /**
     * What a hash costs.
     *
     * @param blocks a power of two
     * @param blockSize in units of 128 octets
     * @param time 0 or more; adds time without memory
     */
    record Cost(int blocks, int blockSize, int time) {
        private int reads() {
            int reads = time < 2 ? Math.ceilDiv(blocks * (time + 1), 3) : blocks * (time - 1);
            return reads + reads % 2;
        }
    }

    private Yescrypt(byte[] octets) {
        IntBuffer words = words(octets);
        block = new int[words.capacity()];
        Arrays.setAll(block, i -> words.get(shuffled(i)));
    }

    static byte[] derive(byte[] password, byte[] salt, Cost cost) {
        boolean isLarge = cost.blocks >= 256 && cost.blocks * cost.blockSize >= 1 << 17;
        byte[] first =
                isLarge
                        ? pass(
                                "yescrypt-prehash",
                                password,
                                salt,
                                new Cost(cost.blocks / 64, cost.blockSize, 0))
                        : password;
        byte[] key = pass("yescrypt", first, salt, cost);
        return DigestUtils.sha256(hmac(key, "Client Key".getBytes(US_ASCII)));
    }

    private static byte[] pass(String label, byte[] password, byte[] salt, Cost cost) {
        byte[] start = pbkdf2(hmac(label.getBytes(US_ASCII), password), salt, 128 * cost.blockSize);
        var state = new Yescrypt(start);
        state.fillBoxes();
        byte[] filled = state.octets();
        byte[] key =
                hmac(
                        Arrays.copyOfRange(
                                filled, filled.length - Integer.BYTES * PIECE, filled.length),
                        Arrays.copyOf(start, KEY_OCTETS));
        state.mixWithMemory(cost);
        return pbkdf2(key, state.octets(), KEY_OCTETS);
    }

    /** The S-boxes are the memory of a small scrypt over the first two pieces. RFC 7914 §4 */
    private void fillBoxes() {
        written = nextBox();
        xored = nextBox();
        added = nextBox();
    }

    private int[] nextBox() {
        int[] box = new int[BOX_WORDS];
        for (int at = 0; at < BOX_WORDS; at += 2 * PIECE) {
            System.arraycopy(block, 0, box, at, 2 * PIECE);
            xorPiece(0, PIECE);
            salsa(0, 8);
            xorPiece(PIECE, 0);
            salsa(PIECE, 8);
        }
        return box;
    }

    /** Fills the memory, then reads and rewrites blocks of it that depend on the password. */
    private void mixWithMemory(Cost cost) {
        int[][] memory = new int[cost.blocks][];
        for (int i = 0; i < cost.blocks; i++) {
            memory[i] = block.clone();
            if (i > 1) {
                int recent = Integer.highestOneBit(i);
                xor(memory[i - recent + choose(recent)]);
            }
            mix();
        }
        for (int i = cost.reads(); i > 0; i--) {
            int[] chosen = memory[choose(cost.blocks)];
            xor(chosen);
            System.arraycopy(block, 0, chosen, 0, block.length);
            mix();
        }
    }

    /** A number below this power of two. */
    private int choose(int count) {
        return block[block.length - PIECE] & (count - 1);
    }

    private void xor(int[] other) {
        for (int i = 0; i < block.length; i++) {
            block[i] ^= other[i];
        }
    }

    private void xorPiece(int piece, int other) {
        for (int i = 0; i < PIECE; i++) {
            block[piece + i] ^= block[other + i];
        }
    }

    private void mix() {
        int last = block.length - PIECE;
        for (int piece = 0; piece <= last; piece += PIECE) {
            xorPiece(piece, piece == 0 ? last : piece - PIECE);
            transform(piece);
        }
        salsa(last, 2);
    }

    /** The step that yescrypt calls pwxform, on four lanes of two 64-bit numbers each. */
    private void transform(int piece) {
        for (int round = 0; round < ROUNDS; round++) {
            for (int lane = piece; lane < piece + PIECE; lane += 4) {
                int first = (block[lane] >>> 2) & (BOX_WORDS - 4);
                int second = (block[lane + 1] >>> 2) & (BOX_WORDS - 4);
                multiply(lane, first, second);
                multiply(lane + 2, first + 2, second + 2);
            }
            if (round > 0 && round < ROUNDS - 1) {
                System.arraycopy(block, piece, written, writtenAt, PIECE);
                writtenAt = (writtenAt + PIECE) % BOX_WORDS;
            }
        }
        int[] next = xored;
        xored = added;
        added = written;
        written = next;
    }

    private void multiply(int at, int first, int second) {
        long product = Integer.toUnsignedLong(block[at]) * Integer.toUnsignedLong(block[at + 1]);
        long result = (product + number(added, first)) ^ number(xored, second);
        block[at] = (int) result;
        block[at + 1] = (int) (result >>> Integer.SIZE);
    }

    private static long number(int[] words, int at) {
        return ((long) words[at + 1] << Integer.SIZE) | Integer.toUnsignedLong(words[at]);
    }

    private void salsa(int piece, int rounds) {
        for (int i = 0; i < PIECE; i++) {
            salsaInput[shuffled(i)] = block[piece + i];
        }
        Salsa20Engine.salsaCore(rounds, salsaInput, salsaOutput);
        for (int i = 0; i < PIECE; i++) {
            block[piece + i] = salsaOutput[shuffled(i)];
        }
    }

    /** The place in the octets of a word of {@link #block}. */
    private static int shuffled(int word) {
        return word - word % PIECE + word * 5 % PIECE;
    }

    private byte[] octets() {
        byte[] octets = new byte[Integer.BYTES * block.length];
        IntBuffer words = words(octets);
        for (int i = 0; i < block.length; i++) {
            words.put(shuffled(i), block[i]);
        }
        return octets;
    }

    private static IntBuffer words(byte[] octets) {
        return ByteBuffer.wrap(octets).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer();
    }

    private static byte[] hmac(byte[] key, byte[] message) {
        return new HmacUtils(HmacAlgorithms.HMAC_SHA_256, key).hmac(message);
    }

    private static byte[] pbkdf2(byte[] password, byte[] salt, int octets) {
        return Pbkdf2Hash.derive(new SHA256Digest(), password, salt, 1, octets);
    }
}
