package io.culver.imap.managesieve;

import io.culver.imap.protocol.ResponseCode;
import io.culver.imap.wire.ResponseWriter;

/** Response codes of ManageSieve, without their parentheses. RFC 5804 §1.3 */
record ScriptCode(String name) implements ResponseCode {
    static final ScriptCode ACTIVE = new ScriptCode("ACTIVE");
    static final ScriptCode ALREADY_EXISTS = new ScriptCode("ALREADYEXISTS");
    static final ScriptCode ENCRYPT_NEEDED = new ScriptCode("ENCRYPT-NEEDED");
    static final ScriptCode MAX_SCRIPTS = new ScriptCode("QUOTA/MAXSCRIPTS");
    static final ScriptCode MAX_SIZE = new ScriptCode("QUOTA/MAXSIZE");
    static final ScriptCode NONEXISTENT = new ScriptCode("NONEXISTENT");
    static final ScriptCode TRY_LATER = new ScriptCode("TRYLATER");
    static final ScriptCode WARNINGS = new ScriptCode("WARNINGS");

    @Override
    public void writeTo(ResponseWriter out) {
        out.atom(name);
    }

    /** The string of a NOOP. RFC 5804 §2.13 */
    record Tag(String text) implements ResponseCode {
        @Override
        public void writeTo(ResponseWriter out) {
            out.atom("TAG").space().string(text);
        }
    }
}
