package io.culver.node.admin.login;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The successful logins of one program with one credential. Fields are as in {@link Logins}.
 *
 * @param address of the last login, like the country
 * @param first the first login that the history still has
 * @param last to about an hour
 */
public record Device(
        String program,
        String credential,
        Optional<String> appPassword,
        String address,
        Optional<String> country,
        Instant first,
        Instant last,
        long logins) {

    /** The last used first, if the history has the latest first. */
    static List<Device> allIn(List<Logins> history) {
        Map<List<String>, Device> devices = new LinkedHashMap<>();
        history.stream()
                .filter(it -> it.failure().isEmpty())
                .forEach(it ->
                        devices.merge(
                                List.of(it.program(), it.credential()),
                                of(it),
                                Device::withEarlier));
        return List.copyOf(devices.values());
    }

    private static Device of(Logins it) {
        return new Device(
                it.program(),
                it.credential(),
                it.appPassword(),
                it.address(),
                it.country(),
                it.first(),
                it.last(),
                it.count());
    }

    private Device withEarlier(Device other) {
        return new Device(
                program,
                credential,
                appPassword,
                address,
                country,
                first.isBefore(other.first) ? first : other.first,
                last,
                logins + other.logins);
    }
}
