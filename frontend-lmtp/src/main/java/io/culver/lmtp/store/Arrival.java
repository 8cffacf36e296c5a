package io.culver.lmtp.store;

import io.culver.model.OpId;

/**
 * A message that has arrived for one recipient.
 *
 * @param sender the address of MAIL FROM; empty for a bounce
 * @param address the address of RCPT TO
 * @param client the address of the MTA, as in an address literal without its brackets
 * @param id the id of the delivery
 * @param isQueued whether the id is the same if the MTA sends the message again
 * @param isUtf8 whether the MTA has declared SMTPUTF8
 * @param message with trace fields, of which Return-Path is the first
 */
public record Arrival(
        String sender,
        String address,
        Recipient recipient,
        String client,
        OpId id,
        boolean isQueued,
        boolean isUtf8,
        Content message) {}
