package io.culver.model;

/** What the copies have in common that a filter makes of one delivery. */
public record FiledMessage(EmailId email, ThreadId thread, InternalDate internalDate) {}
