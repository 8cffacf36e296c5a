package io.culver.imap.pop3;

import io.culver.model.Flag;
import io.culver.model.UidlFormat;
import java.util.Optional;

/**
 * How POP3 treats mail.
 *
 * @param hiding the keyword that DELE sets instead of removing a message; POP3 shows no message
 *     that has it
 * @param marksSeen whether messages that were loaded get \Seen at QUIT
 */
public record Pop3Config(UidlFormat uidls, Optional<Flag> hiding, boolean marksSeen) {}
