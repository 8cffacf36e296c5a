package io.culver.storage.embedded;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * The tables that share RocksDB's default column family. Versions of Culver that do not know a
 * table ignore its rows, whereas a new family would keep them from opening the database. A key
 * consists of the table's number and what the table adds, which usually begins with an account id.
 */
public enum SmallTable {
    /** See {@code EmbeddedCredentialStore}. */
    CREDENTIAL(1),
    /** See {@code EmbeddedAccountDirectory}. */
    NAME(2),
    /** See {@code EmbeddedAccountDirectory}. */
    ACCOUNT(3),
    /** See {@code EmbeddedAccountDirectory}. */
    DELETED_ACCOUNT(4),
    /** See {@code EmbeddedLoginHistories}. */
    LOGINS(5),
    /**
     * Its keys begin with the id of the grant key instead of an account id. See {@code
     * EmbeddedGrantRecords}.
     */
    GRANT_KEY(10),
    /** See {@code EmbeddedGrantRecords}. */
    SESSION_END(11),
    /** See {@code EmbeddedSharingRecords}. */
    SHARED_WITH(12),
    /** See {@code EmbeddedRetentionSettings}. */
    RETENTION(13),
    /** See {@code EmbeddedMessageStore}. */
    SORT_KEYS(14),
    /** See {@code EmbeddedMessageStore}. */
    OVERVIEW(15),
    /** See {@code EmbeddedParcelRows}. */
    PARCEL(16),

    /** Its keys begin with the receiver. See {@code EmbeddedLogPositions}. */
    LOG_POSITION(18),

    /** See {@code EmbeddedExpiryRows}. */
    EXPIRY(19),

    /** See {@code EmbeddedUidlPages}. */
    UIDL(24),
    /** Its keys begin with a section. See {@code EmbeddedRegistry}. */
    REGISTRY(25),
    /** See {@code EmbeddedSharedPositionRows}. */
    EVENT_POSITION(26),
    /** See {@code EmbeddedThreadLinks}. */
    THREAD_LINK(27);

    private static final int PAGE = 256;
    private static final int ID_BYTES = 16;
    private static final int PREFIX_BYTES = 1 + ID_BYTES;

    private static final byte[] AFTER_ANY_ID = new byte[ID_BYTES + 1];

    static {
        Arrays.fill(AFTER_ANY_ID, (byte) 0xFF);
    }

    private final byte number;

    SmallTable(int number) {
        this.number = (byte) number;
    }

    /** The key of a row without an account id. */
    public byte[] key(byte... octets) {
        return ByteBuffer.allocate(1 + octets.length).put(number).put(octets).array();
    }

    /** The key of a row, or the smallest key that begins with these octets. */
    public byte[] key(UUID account, byte... rest) {
        return RowKeys.put(ByteBuffer.allocate(PREFIX_BYTES + rest.length).put(number), account)
                .put(rest)
                .array();
    }

    /** Sorts after all rows of an account, as no key continues with this many octets 0xFF. */
    public byte[] end(UUID account) {
        return key(account, AFTER_ANY_ID);
    }

    /** The smallest key of the table. */
    public byte[] first() {
        return new byte[] {number};
    }

    /** Sorts after all keys of the table. */
    public byte[] last() {
        return new byte[] {(byte) (number + 1)};
    }

    /** The account id in a key. */
    public static UUID id(byte[] key) {
        return RowKeys.uuid(ByteBuffer.wrap(key).position(1));
    }

    /** What follows the account id in a key. */
    public static byte[] rest(byte[] key) {
        return Arrays.copyOfRange(key, PREFIX_BYTES, key.length);
    }

    /** Visits key and value of all rows, page by page. */
    public void forEach(Database database, BiConsumer<byte[], byte[]> visitor) {
        byte[] from = first();
        List<Map.Entry<byte[], byte[]>> page;
        do {
            page = database.scan(ColumnFamily.DEFAULT, from, last(), PAGE, Map::entry);
            for (var row : page) {
                visitor.accept(row.getKey(), row.getValue());
                from = Arrays.copyOf(row.getKey(), row.getKey().length + 1);
            }
        } while (page.size() == PAGE);
    }
}
