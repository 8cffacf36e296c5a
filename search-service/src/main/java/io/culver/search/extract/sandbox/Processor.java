package io.culver.search.extract.sandbox;

import java.util.Optional;

/** The processors whose system calls the sandbox knows. Both are little-endian. */
enum Processor {
    AMD64(0xC000_003E),
    ARM64(0xC000_00B7);

    private final int auditCode;

    Processor(int auditCode) {
        this.auditCode = auditCode;
    }

    /** Absent on other processors, and on other systems than Linux. */
    static Optional<Processor> ofThisProcess() {
        return switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
            case "Linux amd64" -> Optional.of(AMD64);
            case "Linux aarch64" -> Optional.of(ARM64);
            default -> Optional.empty();
        };
    }

    /** Its {@code AUDIT_ARCH} in {@code linux/audit.h}. */
    int auditCode() {
        return auditCode;
    }
}
