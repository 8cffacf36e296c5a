package io.culver.storage.bucket.s3;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The clients of the AWS SDK for one bucket. They take nothing from its defaults that could be
 * elsewhere.
 */
final class S3Clients implements AutoCloseable {
    private static final Duration CONNECTING = Duration.ofSeconds(2);

    /** A user waits for a read. */
    private static final Duration READ_SILENCE = Duration.ofSeconds(4);

    private static final Duration WRITE_SILENCE = Duration.ofMinutes(1);

    /** Enough for 16 MiB at 256 kbit/s. */
    private static final Duration LONGEST = Duration.ofMinutes(10);

    /** The second one replaces a connection that the server has closed, or corrects the time. */
    private static final int ATTEMPTS = 2;

    /** More than the requests that a node makes at once. */
    private static final int CONNECTIONS = 512;

    private final S3Config config;
    private final List<SdkAutoCloseable> opened = new ArrayList<>();
    private final S3Client reading;
    private final S3Client writing;

    /** Sends no request yet. */
    S3Clients(S3Config config) {
        this.config = config;
        AwsCredentialsProvider credentials =
                switch (config.credentials()) {
                    case S3Credentials.Keys keys -> () -> present(keys);
                    case S3Credentials.WebIdentity identity -> renewed(identity);
                };
        reading = client(credentials, READ_SILENCE);
        writing = client(credentials, WRITE_SILENCE);
    }

    S3Client reading() {
        return reading;
    }

    S3Client writing() {
        return writing;
    }

    private static AwsCredentials present(S3Credentials.Keys keys) {
        String access = keys.accessKey().get();
        String secret = keys.secretKey().get();
        return keys.sessionToken()
                .<AwsCredentials>map(it -> AwsSessionCredentials.create(access, secret, it.get()))
                .orElseGet(() -> AwsBasicCredentials.create(access, secret));
    }

    private AwsCredentialsProvider renewed(S3Credentials.WebIdentity identity) {
        StsClient sts =
                StsClient.builder()
                        .endpointOverride(identity.endpoint())
                        .region(Region.of(config.region()))
                        .credentialsProvider(AnonymousCredentialsProvider.create())
                        .defaultsMode(DefaultsMode.STANDARD)
                        .dualstackEnabled(false)
                        .fipsEnabled(false)
                        .overrideConfiguration(overrides())
                        .httpClientBuilder(http(READ_SILENCE))
                        .build();
        opened.add(sts);
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts)
                .roleArn(identity.role())
                .roleSessionName("culver")
                .webIdentityTokenFile(identity.tokenFile())
                .build();
    }

    /** Tries each address of a name, and reads a refusal that comes before the body was sent. */
    private Apache5HttpClient.Builder http(Duration silence) {
        var http =
                Apache5HttpClient.builder()
                        .connectionTimeout(CONNECTING)
                        .socketTimeout(silence)
                        .maxConnections(CONNECTIONS)
                        .proxyConfiguration(
                                ProxyConfiguration.builder()
                                        .useEnvironmentVariableValues(false)
                                        .build());
        config.authorities()
                .ifPresent(it -> http.tlsTrustManagersProvider(() -> new TrustManager[] {it}));
        return http;
    }

    private static ClientOverrideConfiguration overrides() {
        return ClientOverrideConfiguration.builder()
                .defaultProfileFile(ProfileFile.aggregator().build())
                .retryStrategy(
                        AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS)
                                .build())
                .apiCallTimeout(LONGEST)
                .build();
    }

    private S3Client client(AwsCredentialsProvider credentials, Duration silence) {
        S3Client client =
                S3Client.builder()
                        .endpointOverride(config.endpoint())
                        .region(Region.of(config.region()))
                        .credentialsProvider(credentials)
                        .defaultsMode(DefaultsMode.STANDARD) // AUTO would ask a metadata address
                        .dualstackEnabled(false)
                        .fipsEnabled(false)
                        .disableS3ExpressSessionAuth(true)
                        // Many servers refuse the SDK's own checksums and chunks.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .serviceConfiguration(it ->
                                it.pathStyleAccessEnabled(config.isPathStyle())
                                        .chunkedEncodingEnabled(false))
                        .overrideConfiguration(overrides())
                        .httpClientBuilder(http(silence))
                        .build();
        opened.add(client);
        return client;
    }

    @Override
    public void close() {
        opened.forEach(SdkAutoCloseable::close);
    }
}
