package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The bucket for old mail. */
@Singleton
public record FirstBucketSettings(
        @Property(name = "culver.objects.endpoint") String endpoint,
        @Property(name = "culver.objects.bucket") String bucket,
        @Property(name = "culver.objects.region") String region,
        @Property(name = "culver.objects.access-key") String accessKey,
        @Property(name = "culver.objects.secret-key") String secretKey,
        @Property(name = "culver.objects.access-key-file") String accessKeyFile,
        @Property(name = "culver.objects.secret-key-file") String secretKeyFile,
        @Property(name = "culver.objects.session-token-file") String sessionTokenFile,
        @Property(name = "culver.objects.sts-endpoint") String stsEndpoint,
        @Property(name = "culver.objects.role") String role,
        @Property(name = "culver.objects.identity-token-file") String identityTokenFile,
        @Property(name = "culver.objects.authority") String authority,
        @Property(name = "culver.objects.path-style") boolean pathStyle)
        implements BucketSettings {
    @Override
    public String prefix() {
        return "culver.objects";
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return bucket + " at " + endpoint;
    }
}
