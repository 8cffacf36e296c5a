package io.culver.storage.bucket.s3;

import java.time.Duration;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Creates clients of the AWS SDK that take nothing from its defaults that could be elsewhere. */
final class S3Clients {
    private static final Duration CONNECTING = Duration.ofSeconds(2);

    /** The second one replaces a connection that the server has closed, or corrects the time. */
    private static final int ATTEMPTS = 2;

    private S3Clients() {}

    /**
     * @param silence after which an attempt fails
     * @param longest time of a call
     */
    static S3Client create(S3Config config, Duration silence, Duration longest) {
        var http =
                UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECTING)
                        .socketTimeout(silence)
                        .proxyConfiguration(
                                ProxyConfiguration.builder()
                                        .useEnvironmentVariablesValues(false)
                                        .build());
        config.authorities()
                .ifPresent(it -> http.tlsTrustManagersProvider(() -> new TrustManager[] {it}));
        var overrides =
                ClientOverrideConfiguration.builder()
                        .defaultProfileFile(ProfileFile.aggregator().build())
                        .retryStrategy(
                                AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                        .maxAttempts(ATTEMPTS)
                                        .build())
                        .apiCallTimeout(longest);
        return S3Client.builder()
                .endpointOverride(config.endpoint())
                .region(Region.of(config.region()))
                .credentialsProvider(() ->
                        AwsBasicCredentials.create(
                                config.accessKey().get(), config.secretKey().get()))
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
                .overrideConfiguration(overrides.build())
                .httpClientBuilder(http)
                .build();
    }
}
