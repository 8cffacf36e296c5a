package io.culver.node.feature.notice;

import java.net.URI;

/**
 * When users are told of a loss.
 *
 * @param console its public address
 * @param messages the size from which a loss is large
 */
public record NoticeConfig(URI console, int messages, NoticeText text) {}
