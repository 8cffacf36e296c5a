package io.culver.accounts.password;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.culver.model.Secret;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Argon2id by libsodium, which takes about half of Java's time. Thread-safe. */
@SuppressWarnings("restricted") // the launchers allow native code
final class Sodium {
    private static final Logger log = LoggerFactory.getLogger(Sodium.class);

    /** The system's library, which gets its updates; else that of Culver's package; else empty. */
    static final Optional<Sodium> INSTALLED =
            find(
                    List.of(
                            "libsodium.so.23",
                            "libsodium.so.26",
                            System.mapLibraryName("sodium"),
                            System.getProperty("java.library.path") + "/libsodium.so"));

    /** {@code crypto_pwhash_ALG_ARGON2ID13} */
    private static final int ARGON2ID = 2;

    /** {@code crypto_pwhash_SALTBYTES}: the library reads exactly so many. */
    private static final int SALT_OCTETS = 16;

    private final MethodHandle pwhash;

    private Sodium(SymbolLookup library) throws Throwable {
        Linker linker = Linker.nativeLinker();
        // Selects the code for this processor.
        if ((int)
                        linker.downcallHandle(
                                        library.findOrThrow("sodium_init"),
                                        FunctionDescriptor.of(JAVA_INT))
                                .invokeExact()
                < 0) {
            throw new IllegalStateException("sodium_init failed");
        }
        pwhash =
                linker.downcallHandle(
                        library.findOrThrow("crypto_pwhash"),
                        FunctionDescriptor.of(
                                JAVA_INT, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS,
                                JAVA_LONG, JAVA_LONG, JAVA_INT));
    }

    /** Loads the first of these libraries that works. */
    static Optional<Sodium> find(List<String> names) {
        for (String name : names) {
            try {
                return Optional.of(new Sodium(SymbolLookup.libraryLookup(name, Arena.global())));
            } catch (Throwable e) {
                log.atDebug().setCause(e).log("libsodium is not usable under this name");
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the hash; empty if the library does not support the parameters, or gets no memory.
     */
    Optional<byte[]> derive(
            Secret password, PhcString.Kind kind, PhcString.Cost cost, byte[] salt, int octets) {
        if (kind != PhcString.Kind.ARGON2ID || cost.lanes() != 1 || salt.length != SALT_OCTETS) {
            return Optional.empty();
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment hash = arena.allocate(octets);
            MemorySegment secret = arena.allocateFrom(JAVA_BYTE, password.reveal());
            int status =
                    (int)
                            pwhash.invokeExact(
                                    hash,
                                    hash.byteSize(),
                                    secret,
                                    secret.byteSize(),
                                    arena.allocateFrom(JAVA_BYTE, salt),
                                    (long) cost.passes(),
                                    1024L * cost.memoryKib(),
                                    ARGON2ID);
            secret.fill((byte) 0);
            return status == 0 ? Optional.of(hash.toArray(JAVA_BYTE)) : Optional.empty();
        } catch (Throwable e) {
            throw new IllegalStateException("libsodium failed", e);
        }
    }
}
