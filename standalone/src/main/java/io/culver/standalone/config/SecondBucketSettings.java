package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** Another bucket that gets the same parcels. */
@Singleton
public record SecondBucketSettings(
        @Property(name = "culver.objects.second.endpoint") String endpoint,
        @Property(name = "culver.objects.second.bucket") String bucket,
        @Property(name = "culver.objects.second.region") String region,
        @Property(name = "culver.objects.second.access-key") String accessKey,
        @Property(name = "culver.objects.second.secret-key") String secretKey,
        @Property(name = "culver.objects.second.access-key-file") String accessKeyFile,
        @Property(name = "culver.objects.second.secret-key-file") String secretKeyFile,
        @Property(name = "culver.objects.second.session-token-file") String sessionTokenFile,
        @Property(name = "culver.objects.second.sts-endpoint") String stsEndpoint,
        @Property(name = "culver.objects.second.role") String role,
        @Property(name = "culver.objects.second.identity-token-file") String identityTokenFile,
        @Property(name = "culver.objects.second.authority") String authority,
        @Property(name = "culver.objects.second.path-style") boolean pathStyle)
        implements BucketSettings {
    @Override
    public String prefix() {
        return "culver.objects.second";
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return bucket + " at " + endpoint;
    }
}
