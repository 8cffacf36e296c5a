package io.culver.model.email;

import java.util.List;

/** The addresses of MAIL FROM and RCPT TO. RFC 8621 §7 */
public record MailEnvelope(String sender, List<String> recipients) {}
