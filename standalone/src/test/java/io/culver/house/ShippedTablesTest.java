package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.node.site.store.Sections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each table and each section of the registry is shipped to a standby, derived there, or local. A
 * new one needs that decision.
 */
class ShippedTablesTest {
    private static final List<String> SHIPPED =
            names(
                    "account_log, message_meta, blob_chunk, login, deleted_account, credential, login_history, shared_with, uidl, retention, expiry, log_position, event_position, registry",
                    "access-XYZ, administrator, administrator-account, administrators-of @DOMAIN 0, moved-XYZ",
                    "domains, domain DOMAIN, domain-member ACCOUNT, domain-names PART DOMAIN, domain-index, domain-quotas",
                    "domain-audit @DOMAIN, domain-brand @DOMAIN, journal-pages RECEIVER, journal-sent RECEIVER, journal-receivers PART",
                    "people LETTERS PART, people-of @DOMAIN PART, person-XYZ",
                    "groups PART, groups-of @DOMAIN 0, receiver, receivers-of @DOMAIN, receiver-domains PART");

    /** Of the manifests, the one with the scripts for all users is shipped. */
    private static final List<String> DERIVED =
            names(
                    "account_object, sort_keys, thread_link, account_name, index_manifest, parcel, names, names/SLICE");

    private static final List<String> LOCAL =
            names(
                    "grant_key, session_end, home, schema_version, console/ACCOUNT, file, file/SLICE, files-of CALLER",
                    "import-source, import-source/SLICE, receiver-error, receiver-error @DOMAIN, restored-XYZ, store",
                    "alarms @DOMAIN, login-link-XYZ, notice-XYZ, undelivered/SLICE, undelivered-to ACCOUNT",
                    "push-XYZ, push-guests-XYZ, push-key, sent-XYZ, uploads-XYZ",
                    "task, task-NUMBER, tasks-of ACCOUNT, task-node",
                    "site, site-passes, site-left-out/PART, site-key-XYZ, site-used-XYZ, site-rescued-XYZ");

    private static List<String> names(String... lines) {
        return Stream.of(lines).flatMap(it -> Stream.of(it.split(", "))).toList();
    }

    @Test
    void eachIsNamedOnce() {
        assertEquals(
                StoredBoundsTest.rows().stream()
                        .map(it -> it.group(1))
                        .distinct()
                        .sorted()
                        .toList(),
                Stream.of(SHIPPED, DERIVED, LOCAL).flatMap(List::stream).sorted().toList());
    }

    @Test
    void sitesShipExactlyTheseSections() {
        StoredBoundsTest.rows().stream()
                .filter(it -> it.group(2) != null)
                .map(it -> it.group(1))
                .forEach(it -> assertEquals(SHIPPED.contains(it), Sections.isShipped(it), it));
    }
}
