package io.culver.search.extract.sandbox;

import java.nio.ByteBuffer;

/**
 * Lets the sandbox start one program, and the worker none. The filter demands these random numbers
 * as the fourth and fifth argument of execve(2), which has only three. That call erases them with
 * all other memory, and a process cannot read its filter.
 */
record ExecKey(long first, long second) {
    static ExecKey random(Kernel kernel) throws Kernel.Failure {
        ByteBuffer octets = Kernel.structure(2 * Long.BYTES);
        kernel.call(SystemCall.GETRANDOM, Kernel.address(octets), octets.capacity());
        return new ExecKey(octets.getLong(), octets.getLong());
    }
}
