package io.culver.model.email;

import java.time.Instant;
import java.util.Optional;

/** An absence note. Empty texts stand for none. RFC 8621 §8 */
public record VacationResponse(
        boolean isOn,
        String subject,
        String text,
        String html,
        Optional<Instant> from,
        Optional<Instant> until) {}
