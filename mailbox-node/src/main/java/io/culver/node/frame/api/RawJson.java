package io.culver.node.frame.api;

/** A JSON object of any form within a record, such as the result of a task. */
public record RawJson(String text) {}
