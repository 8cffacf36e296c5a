package io.culver.standalone.server;

import io.culver.model.DataSize;
import io.culver.node.admin.keys.KeyFile;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.bucket.domain.ObjectTimes;
import io.culver.standalone.config.BucketSettings;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.ObjectSettings;
import io.culver.standalone.server.netty.Authorities;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.s3.S3Bucket;
import io.culver.storage.bucket.s3.S3Config;
import io.culver.storage.bucket.s3.S3Credentials;
import io.culver.storage.codec.SealingKeys;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;

/** Opens the buckets that {@code culver.objects} names. */
public final class Buckets {
    private Buckets() {}

    /** Sends no request. Absent without an endpoint. The caller closes the buckets. */
    public static Optional<ObjectsConfig> open(ObjectSettings settings, Clock clock) {
        Optional<S3Config> first = config(settings.first());
        Optional<S3Config> second = config(settings.second());
        if (first.isEmpty()) {
            if (second.isPresent()) {
                throw new ConfigurationException(
                        "culver.objects.second is set without a first bucket: set culver.objects.endpoint");
            }
            return Optional.empty();
        }

        SealingKeys keys = KeyFiles.read(KeyFile.OBJECTS, settings.keys());
        try {
            var times =
                    new ObjectTimes(
                            settings.after(),
                            settings.settle(),
                            settings.deleteAfter(),
                            settings.abandon(),
                            settings.keep(),
                            settings.audit(),
                            settings.round());
            DataSize rate = DataSize.ofMebibytes(Math.max(0, settings.mebibytesPerSecond()));
            Optional<DataSize> large = large(settings.earlyKibibytes());
            List<Bucket> buckets =
                    Stream.concat(first.stream(), second.stream())
                            .<Bucket>map(it -> new S3Bucket(it, clock))
                            .toList();
            return Optional.of(
                    new ObjectsConfig(
                            buckets,
                            keys,
                            times,
                            settings.deleteRows(),
                            settings.singleCopy(),
                            rate,
                            large));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("culver.objects: " + e.getMessage(), e);
        }
    }

    private static Optional<S3Config> config(BucketSettings bucket) {
        String prefix = bucket.prefix();
        if (bucket.endpoint().isEmpty() != bucket.bucket().isEmpty()) {
            throw new ConfigurationException(
                    "only one of %s.endpoint and bucket is set: set both".formatted(prefix));
        }
        if (bucket.endpoint().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new S3Config(
                            new URI(bucket.endpoint()),
                            bucket.region(),
                            bucket.bucket(),
                            bucket.pathStyle(),
                            credentials(bucket),
                            authorities(bucket)));
        } catch (URISyntaxException e) {
            throw new ConfigurationException(
                    prefix + ".endpoint must be a URL, such as https://s3.example.org", e);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(prefix + "." + e.getMessage(), e);
        }
    }

    private static S3Credentials credentials(BucketSettings bucket) {
        String prefix = bucket.prefix();
        List<String> identity =
                List.of(bucket.stsEndpoint(), bucket.role(), bucket.identityTokenFile());
        if (identity.stream().allMatch(String::isEmpty)) {
            return new S3Credentials.Keys(
                    secret(prefix + ".access-key", bucket.accessKey(), bucket.accessKeyFile()),
                    secret(prefix + ".secret-key", bucket.secretKey(), bucket.secretKeyFile()),
                    Optional.of(bucket.sessionTokenFile())
                            .filter(it -> !it.isEmpty())
                            .map(it -> secret(prefix + ".session-token", "", it)));
        }
        if (identity.contains("") || !(bucket.accessKey() + bucket.accessKeyFile()).isEmpty()) {
            throw new ConfigurationException(
                    "set all of %s.sts-endpoint, role and identity-token-file, and no access-key"
                            .formatted(prefix));
        }
        var _ = secret(prefix + ".identity-token", "", bucket.identityTokenFile());
        return new S3Credentials.WebIdentity(
                URI.create(bucket.stsEndpoint()),
                bucket.role(),
                Path.of(bucket.identityTokenFile()));
    }

    private static Optional<X509TrustManager> authorities(BucketSettings bucket) {
        try {
            return bucket.authority().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Authorities.read(Path.of(bucket.authority())));
        } catch (IOException e) {
            throw new ConfigurationException(bucket.prefix() + ".authority: " + e.getMessage(), e);
        }
    }

    /**
     * A file is read for each request, so that it can be replaced. Meanwhile, its last content
     * holds.
     */
    private static Supplier<String> secret(String key, String value, String file) {
        if (value.isBlank() == file.isEmpty()) {
            throw new ConfigurationException("set either %s or %s-file".formatted(key, key));
        }
        if (file.isEmpty()) {
            return () -> value;
        }
        var last =
                new AtomicReference<>(
                        read(file)
                                .orElseThrow(() ->
                                        new ConfigurationException(
                                                "%s-file: %s is empty, or cannot be read"
                                                        .formatted(key, file))));
        return () -> {
            read(file).ifPresent(last::set);
            return last.get();
        };
    }

    private static Optional<String> read(String file) {
        try {
            return Optional.of(KeyFiles.secret(Path.of(file)).strip()).filter(it -> !it.isEmpty());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Optional<DataSize> large(int kibibytes) {
        if (kibibytes < 0) {
            throw new IllegalArgumentException("early-kibibytes must not be negative");
        }
        return kibibytes == 0 ? Optional.empty() : Optional.of(new DataSize(1024L * kibibytes));
    }
}
