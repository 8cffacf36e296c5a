package io.culver.imap.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.model.LoginName;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** What a front end reports as misuse. */
class AlarmsTest {

    private static final InetAddress HERE = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress THERE = InetAddress.ofLiteral("192.0.2.2");
    private static final long MEBIBYTE = 1L << 20;

    private final ManualClock clock = new ManualClock();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AdmissionControl admission =
            new AdmissionControl(AdmissionConfig.STANDARD, clock, new LimitHits(meters));

    private double alarms(String name) {
        return meters.counter("imap_alarms_total", "alarm", name).count();
    }

    @Test
    void reportsAUserWhoDownloadsWholeAccounts() {
        var alice = new LoginName("alice");
        for (long sent = 0; sent < FrontendLimits.ALARMING_DOWNLOAD.octets(); sent += MEBIBYTE) {
            assertEquals(0, alarms("mass-download"));
            UserConnection connection = admission.admit(HERE, alice).orElseThrow();
            connection.countSent(MEBIBYTE);
            connection.end();
        }
        assertEquals(1, alarms("mass-download"));
        admission.admit(THERE, alice).orElseThrow().countSent(MEBIBYTE);
        assertEquals(1, alarms("mass-download"));
    }
}
