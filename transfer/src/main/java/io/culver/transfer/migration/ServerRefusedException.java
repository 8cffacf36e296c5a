package io.culver.transfer.migration;

import java.io.IOException;

/** The other server refuses for good, or cannot do what is needed: a retry is useless. */
class ServerRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    ServerRefusedException(String text) {
        super(text);
    }
}
