package io.culver.storage.bucket.s3;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Octets;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.bucket.BucketPolicy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.sts.model.StsException;

/** A bucket behind the S3 protocol. Uses no conditional writes, versions or multipart uploads. */
public final class S3Bucket implements Bucket {
    private static final int PARTIAL_CONTENT = 206;
    private static final int NOT_SATISFIABLE = 416;
    private static final int NOT_IMPLEMENTED = 501;

    /** Of a server's text in a message. */
    private static final int DETAIL_LENGTH = 200;

    private final S3Config config;
    private final Clock clock;
    private final S3Clients clients;

    /** Sends no request yet. */
    public S3Bucket(S3Config config, Clock clock) {
        this.config = config;
        this.clock = clock;
        clients = new S3Clients(config);
    }

    @Override
    public String name() {
        return config.bucket() + " at " + config.endpoint();
    }

    @Override
    public void put(String object, List<Octets> pieces) {
        long length = pieces.stream().mapToLong(Octets::size).sum();
        var request =
                PutObjectRequest.builder()
                        .bucket(config.bucket())
                        .key(object)
                        .contentMD5(md5(pieces))
                        .build();
        var body =
                RequestBody.fromContentProvider(
                        () -> stream(pieces), length, "application/octet-stream");
        call(() -> clients.writing().putObject(request, body));
    }

    private static InputStream stream(List<Octets> pieces) {
        return new SequenceInputStream(
                Collections.enumeration(
                        pieces.stream().map(it -> new ByteArrayInputStream(it.shared())).toList()));
    }

    private static String md5(List<Octets> pieces) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            pieces.forEach(it -> digest.update(it.shared()));
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }

    @Override
    public Optional<Download> get(String object, long offset, int length) {
        var request =
                GetObjectRequest.builder()
                        .bucket(config.bucket())
                        .key(object)
                        .range("bytes=" + offset + "-" + (offset + length - 1))
                        .build();
        return call(() -> {
            try {
                return Optional.of(
                        clients.reading()
                                .getObject(
                                        request,
                                        (response, in) -> download(response, in, offset, length)));
            } catch (S3Exception e) {
                if (e.statusCode() == NOT_SATISFIABLE) {
                    return Optional.of(
                            new Download(
                                    Octets.EMPTY,
                                    Instant.EPOCH,
                                    time(e.awsErrorDetails().sdkHttpResponse()),
                                    false));
                }
                if (code(e).equals("NoSuchKey")) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** A server may ignore the range. RFC 9110 §14.2 */
    private Download download(GetObjectResponse response, InputStream in, long offset, int length)
            throws IOException {
        long skipped = response.sdkHttpResponse().statusCode() == PARTIAL_CONTENT ? 0 : offset;
        Long announced = response.contentLength();
        byte[] octets;
        if (announced == null) {
            in.skipNBytes(skipped);
            octets = in.readNBytes(length);
        } else {
            in.skipNBytes(Math.min(skipped, announced));
            octets = new byte[Math.clamp(announced - skipped, 0, length)];
            if (in.readNBytes(octets, 0, octets.length) < octets.length) {
                throw new IOException("the response ended too soon");
            }
        }
        return new Download(
                Octets.wrap(octets),
                Objects.requireNonNullElse(response.lastModified(), Instant.EPOCH),
                time(response.sdkHttpResponse()),
                response.expiration() != null
                        || response.sdkHttpResponse()
                                .firstMatchingHeader("x-goog-expiration")
                                .isPresent());
    }

    private Instant time(SdkHttpResponse response) {
        try {
            return response.firstMatchingHeader("Date")
                    .map(it -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(it, Instant::from))
                    .orElseGet(clock::instant);
        } catch (DateTimeParseException _) {
            return clock.instant();
        }
    }

    @Override
    public void list(String prefix, Consumer<Listed> visitor) {
        var request = ListObjectsV2Request.builder().bucket(config.bucket()).prefix(prefix);
        while (true) {
            ListObjectsV2Response page =
                    call(() -> clients.writing().listObjectsV2(request.build()));
            page.contents()
                    .forEach(it ->
                            visitor.accept(
                                    new Listed(
                                            it.key(), Objects.requireNonNullElse(it.size(), 0L))));
            if (!Boolean.TRUE.equals(page.isTruncated()) || page.nextContinuationToken() == null) {
                return;
            }
            request.continuationToken(page.nextContinuationToken());
        }
    }

    @Override
    public void delete(String object) {
        call(() -> {
            try {
                return Optional.of(
                        clients.writing()
                                .deleteObject(it -> it.bucket(config.bucket()).key(object)));
            } catch (S3Exception e) {
                if (code(e).equals("NoSuchKey")) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    @Override
    public BucketPolicy policy() {
        S3Client client = clients.writing();
        Optional<List<LifecycleRule>> rules =
                ask(
                        () ->
                                client.getBucketLifecycleConfiguration(
                                                it -> it.bucket(config.bucket()))
                                        .rules(),
                        List.of());
        Optional<Boolean> versions =
                ask(
                        () ->
                                client.getBucketVersioning(it -> it.bucket(config.bucket()))
                                                .status()
                                        == BucketVersioningStatus.ENABLED,
                        false);
        return LifecycleRules.policy(rules, versions);
    }

    /** Empty if the server refuses to say. One that lacks the feature has the usual answer. */
    private <T> Optional<T> ask(Supplier<T> request, T usual) {
        return call(() -> {
            try {
                return Optional.of(request.get());
            } catch (S3Exception e) {
                if (e.statusCode() == NOT_IMPLEMENTED
                        || code(e).equals("NoSuchLifecycleConfiguration")) {
                    return Optional.of(usual);
                }
                if (e.statusCode() / 100 == 4 && !e.isThrottlingException()) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    @CanIgnoreReturnValue
    private <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (S3Exception e) {
            String text =
                    e.awsErrorDetails() == null
                            ? ""
                            : Objects.requireNonNullElse(e.awsErrorDetails().errorMessage(), "");
            throw failure(
                    fault(e.statusCode(), code(e)), e.statusCode() + " " + code(e) + " " + text);
        } catch (StsException e) {
            throw failure(
                    e.statusCode() / 100 == 4 ? BucketFault.CREDENTIALS : BucketFault.AWAY,
                    "STS: " + e.getMessage());
        } catch (RuntimeException e) { // the SDK throws several kinds for what is no S3 server
            throw failure(
                    BucketFault.AWAY, String.valueOf(Objects.requireNonNullElse(e.getCause(), e)));
        }
    }

    private BucketException failure(BucketFault fault, String detail) {
        String shown = detail.strip().replaceAll("[^ -~]|\"", "?");
        return new BucketException(
                this, fault, shown.substring(0, Math.min(shown.length(), DETAIL_LENGTH)));
    }

    private static String code(S3Exception e) {
        return e.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "");
    }

    private static BucketFault fault(int status, String code) {
        return switch (code) {
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                    BucketFault.CREDENTIALS;
            case "InvalidObjectState" -> BucketFault.ARCHIVED;
            case "SlowDown" -> BucketFault.BUSY; // with the status 503
            case "RequestTimeTooSkewed" -> BucketFault.CLOCK;
            case "QuotaExceeded", "XMinioAdminBucketQuotaExceeded" -> BucketFault.FULL;
            case "AuthorizationHeaderMalformed", "InvalidBucketName" -> BucketFault.UNKNOWN;
            default ->
                    switch (status) {
                        case 301, 307, 404 -> BucketFault.UNKNOWN;
                        case 401, 403, 405 -> BucketFault.DENIED;
                        case 429 -> BucketFault.BUSY;
                        case 507 -> BucketFault.FULL;
                        default -> BucketFault.AWAY;
                    };
        };
    }

    @Override
    public void close() {
        clients.close();
    }
}
