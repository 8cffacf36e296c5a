package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The Cassandra cluster, if {@code culver.store} is {@code cassandra}. */
@Singleton
public record CassandraSettings(
        @Property(name = "culver.cassandra.contact-points") String contactPoints,
        @Property(name = "culver.cassandra.datacenter") String datacenter,
        @Property(name = "culver.cassandra.keyspace") String keyspace,
        @Property(name = "culver.cassandra.replication-factor") int replicationFactor,
        @Property(name = "culver.cassandra.username") String username,
        @Property(name = "culver.cassandra.password-file") String passwordFile,
        @Property(name = "culver.cassandra.authority") String authority,
        @Property(name = "culver.cassandra.check-hosts") boolean checkHosts,
        @Property(name = "culver.cassandra.certificate") String certificate,
        @Property(name = "culver.cassandra.key") String key,
        @Property(name = "culver.cassandra.allow-periodic-sync") boolean allowPeriodicSync,
        @Property(name = "culver.cassandra.allow-several-datacenters")
                boolean allowSeveralDatacenters,
        @Property(name = "culver.cassandra.await-restore") boolean awaitRestore) {}
