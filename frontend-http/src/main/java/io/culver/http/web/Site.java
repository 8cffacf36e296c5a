package io.culver.http.web;

/** Answers requests. Each has a virtual thread of its own, so it may block. */
public interface Site {
    Response answer(Request request);
}
