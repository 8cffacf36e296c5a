package io.culver.testkit;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/** Measures the live objects of this process. */
public final class LiveHeap {
    private LiveHeap() {}

    /** Unlike the heap's usage, the histogram has no garbage that a collection leaves behind. */
    public static long octets() throws JMException {
        Object histogram =
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(
                                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                                "gcClassHistogram",
                                new Object[] {new String[0]},
                                new String[] {String[].class.getName()});
        return histogram
                .toString()
                .lines()
                .filter(it -> it.contains(":") && !it.contains("jdk.internal.vm.Filler"))
                .mapToLong(it -> Long.parseLong(it.strip().split(" +", -1)[2]))
                .sum();
    }
}
