package io.culver.standalone.config;

/** How to reach one bucket. */
public interface BucketSettings {
    /** What its keys begin with. */
    String prefix();

    String endpoint();

    String bucket();

    String region();

    String accessKey();

    String secretKey();

    String accessKeyFile();

    String secretKeyFile();

    String sessionTokenFile();

    String stsEndpoint();

    String role();

    String identityTokenFile();

    String authority();

    boolean pathStyle();
}
