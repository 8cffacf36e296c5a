package io.culver.accounts.password;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.PasswordHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Secret;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Password hashes of other systems. */
class HashSchemesTest {
    private static final String PASSWORD = "Gr\u00FC\u00DFe 5\u20AC";

    /** Made by {@code doveadm pw -s SCHEME -p PASSWORD} of Dovecot 2.3.19. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ARGON2ID}$argon2id$v=19$m=65536,t=3,p=1$Qk6HhskEUvlupCKkGZ9WYA"
                        + "$UZvyd8GLl+Dx1fWujr+iPW0kpTFzqz5LTZinC2er1Gc",
                "{ARGON2I}$argon2i$v=19$m=32768,t=4,p=1$gPHk9ytrdLC0U/DV3oCvCg"
                        + "$0nbsPTWOQo7jGV9QDURjo68LO2yXbVk14ES1I1fdJ3M",
                "{BLF-CRYPT}$2y$05$wrdptsUG3jrR9n.kv2QJU./MY.Vo/1lI7lVvWtpvbv90auWAJJatC",
                "{CRYPT}$2y$05$LpFqx.n9bc0yr2ZhL5eE5.BzItyhaRWhyKub/WQiv8qmQ2nNhw/Qm",
                "{SHA512-CRYPT}$6$HK3K1kogX4Sv4JIO$xdiVejbscE7FQ74GsTfITHwl4CxPejXFz0JqIwMqFO"
                        + "ncHPsCWABHi8BcOfn6VwPdWF6mT2nduNdoebmlD29oi1",
                "{SHA256-CRYPT}$5$KB/nIlki//z7H08D$PXv8Adzy8NCy1fNoJRTmnw7K5mhv3CxvkYitW.BrsE1",
                "{MD5-CRYPT}$1$Sh6fgzjX$BCgHbvfhlB0TiGEHfjHbg0",
                "{PBKDF2}$1$UCXskLV.WT1edhyh$5000$2307201f687ea212eef5d304e59991a964b2905b",
                "{SSHA512}ETxdZHPsHvm+c7U1RpBQZ/qsFm0XJ69aU0QK3/5XrLW5KNJcU4zsKDPV38FiSmNsLtE/"
                        + "YJ0se0MvmJQLdgvrBQDhcgE=",
                "{SSHA512.HEX}383061aa72853655fb2c6be1e5cc4f491cc678276a614d5ab767c301d4114ef0e4"
                        + "c44fad1e07107205fdc1a3cc27bce25d1bef56e45e967997ebba8d8263926f8ee757d0",
                "{SSHA256}b9VqgcVjgrE2FTinLQk1uMigXH3Ejp8aaCJpCy8c97Hlmp/H",
                "{SSHA}FZHwMnq82ROMeB8Ls0cCNhUrEpiGobmu",
                "{ssha.b64}YdiOQ6D2NSPH7dvrVQYgtSvjXKp/HIS6",
                "{SHA512}WBibYZCeehZYPmESOxmvF439ERdQ+0Fwh+4qV6s2diD8LsGNL4Or+jhxsMKlCS7YpOFdNhJ+"
                        + "s8FP7pmRmIEJ/A==",
                "{SHA256}xhC8pw3OniMvLHUxJ/4Z9mdgt5QcMM8wh9M8aqp3qtU=",
                "{SHA}eGgdAyP52oyfRMsQbUK0fvRuKOs=",
                "{SHA256}c610bca70dce9e232f2c753127fe19f66760b7941c30cf3087d33c6aaa77aad5",
                "{PLAIN-MD5}5bef39b207e1dcbb1f47f26e39065f95",
                "{PLAIN-MD5.B64}W+85sgfh3LsfR/JuOQZflQ==",
                "{LDAP-MD5}W+85sgfh3LsfR/JuOQZflQ==",
                "{SMD5}7yRn/Gdtcz9NpYANa1LILiykDgk=",
                "{MD5}$1$RYvqBH28$Y802nInmJTa4MdcP0WV1I/",
                "{MD5}5bef39b207e1dcbb1f47f26e39065f95",
                "{MD5}W+85sgfh3LsfR/JuOQZflQ==",
                "{PLAIN-MD4}55cfaffb78acdcdbcc982643c1fee3db",
                "{CRAM-MD5}3a51274ad41a54e7ba3171a26baf9d1d633edc231d74025ad76826f642662cc1",
                "{HMAC-MD5}3a51274ad41a54e7ba3171a26baf9d1d633edc231d74025ad76826f642662cc1",
                "{SCRAM-SHA-1}4096,AuHUJMYjCwCB1OfDL1SqaA==,57u3fVn5qRaoim+mVfvuNeJJBzI=,"
                        + "WMiowmtNi99h5R1EVCGkWJUveQM=",
                "{SCRAM-SHA-256}4096,i/u390493aQPB4+dLU0gEw==,"
                        + "cxxiSBtp90ytfD/NkjedrZ6I4eS+48UcRq2LUIob04A=,"
                        + "IJ0zqeK6gy294NS8ym6qPNzz+WTSMfigRawNQQNAtq8="
            })
    @Tag("slow")
    void acceptsThoseOfDovecot(String hash) {
        assertMatches(hash);
    }

    /** Made by {@code openssl passwd} and Python's {@code crypt.crypt}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "$6$ab$x4sdMlnGh.ghbTwOOVKBw65Kx4QnDBC8wdJK35S.g9.0beIatvoDBnLaPwwKgvbcaoZW.MdRHzWykwZ"
                        + "YjuUZ30",
                "$5$saltsalt$B9sejONx799ekxIpigfF3eeYTDahHVoI5VIO9cNqp.0",
                "$1$x$gE/eJVd.EzwrDlTnAFQIr.",
                "$6$rounds=12345$abcdefghijklmnop$/CXmsotvh.7RhYi6SAgNSeBhnbxweoNHDWyV6LWhxAqpWY8pqHCa"
                        + "E1BYciu9saojGJvnzEqOrMrzHYlMGLdrg/",
                "$5$rounds=1000$ab$RCJu3q3t7gm./wmlKwo/vBc9BZiCDBlfNJxByS3WAD.",
                "$2b$06$abcdefghijklmnopqrstuud8ux9WfqidmiE20tF3FdF708J8EDJ9a",
                "$2a$06$abcdefghijklmnopqrstuud8ux9WfqidmiE20tF3FdF708J8EDJ9a",
                "$y$j9T$k2XAnEHBqQ1Ct2aMXFKNa/$M9VWotqz9M/h8DwQ3mpqq.m2es/KuzDIY9quqfYcRJ3",
                "{CRYPT}$y$j75$abcd$jIpBjKTdV4o5i8eu7DJZxBXrhdVctbw0WrsD/xygz24",
                "$y$j7T$$QHmlRAOWmDn0k8hv447LKuUlShIRSJWyrmKTlmUd6xD",
                "$y$j85/.$saltsal.$o8fM18l/HsC3fFTotpOHeVuJvkCDcHKT7LJlru7ZMD8",
                "$y$j85/0$saltsalt$P0CpqeufEph1UvdKGBkUCxCCZLDO99CLNxZpqUTVlmB",
                "$y$j/.$ab..$c1shz4OPMzg0aSVgo29keBkq/Wg3wxW1fHv/Lanzwk0"
            })
    @Tag("slow")
    void acceptsThoseOfUnix(String hash) {
        assertMatches(hash);
    }

    /** Made by Python's {@code hashlib.pbkdf2_hmac}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{PBKDF2}10000$hV5.w01r9e84oE87ACANhg$Ny3Ma2eDtYBFcJnuwbVbegwYBNo",
                "{PBKDF2-SHA1}10000$eIljIAGdLwoeQKJX5u7/lQ$XERsD6OI3n5nnD6PsUo7RBEPICQ",
                "{PBKDF2-SHA256}10000$XRaJpMjU5mpoYSxnzHh7qw"
                        + "$rsTIVJUwpww.TQiqzVqQ4BnhwgvZsi0xPaOzxI6F9G0",
                "{PBKDF2-SHA512}10000$9ySv7FgG/sBjbxp0cwHnkA==$dnrjbjJyyALDTRMw0zgWEPImP+aFCfsMBcyizk6e"
                        + "fJDP0FgMjhOWChcinpq4fBtduMLljegg/J1TKTzR91HxKg=="
            })
    void acceptsThoseOfLdapDirectories(String hash) {
        assertMatches(hash);
    }

    private static void assertMatches(String hash) {
        PasswordVerifier verifier = HashSchemes.verifier(HashSchemes.accept(hash));

        assertTrue(verifier.matches(Secret.of(PASSWORD)));
        assertFalse(verifier.matches(Secret.of(PASSWORD + "!")));
        assertFalse(verifier.matches(Secret.of("")));
    }

    /** Made in the same ways. Bcrypt ignores what follows the 72nd octet. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "$2b$05$abcdefghijklmnopqrstuuLkMZtUsVwf9Ptg/wgiNv8ZhtnAHnix.",
                "$6$ab$xvoROZpoDcQnV6hqKKWbiwk1A4D69zfWRCddtZYu7ByhW5XjsyqPDtfv0MqsNFoihSwcz0NlOWIiPVxWL"
                        + "7kVy1",
                "$1$ab$Y7nBkfq12tg8WxoTi1UgW/",
                "$y$j75$abcd$NDpVAO1gb11y2CETQTrpc6uzrUKntTHqbOe0wxNMQx9",
                "{CRAM-MD5}67dc7d1617768561189859ca385109da0d92a2b9350f886eb67d97d70d85aa98"
            })
    void acceptsLongPasswords(String hash) {
        assertTrue(
                HashSchemes.verifier(HashSchemes.accept(hash))
                        .matches(Secret.of("0123456789".repeat(9))));
    }

    @ParameterizedTest
    @CsvSource({
        "{DIGEST-MD5}5bef39b207e1dcbb1f47f26e39065f95, {DIGEST-MD5}: not supported",
        "{CRYPT}abWrZqYzDsmJ, {CRYPT}: no scheme such as",
        "{CRYPT}$y$j9T$abcdefghijkl$G1BOlplN, {CRYPT}: $y$: broken",
        "$y$jCT$abcd$jIpBjKTdV4o5i8eu7DJZxBXrhdVctbw0WrsD/xygz24, $y$: takes more than 64 MiB",
        "$y$jjj$abcd$jIpBjKTdV4o5i8eu7DJZxBXrhdVctbw0WrsD/xygz24, $y$: takes more than 64 MiB",
        "$y$j9T/j$abcd$jIpBjKTdV4o5i8eu7DJZxBXrhdVctbw0WrsD/xygz24, too much time",
        "$y$j85..$saltsalt$o09shgOCpJT2zyRNouNJ1dRVxNM6.KgFOCKaZQ7esl., unusual parameters",
        "'{SCRAM-SHA-1}9999999,AAAA,57u3fVn5qRaoim+mVfvuNeJJBzI=,AAAA', {SCRAM-SHA-1}: more than",
        "{CRAM-MD5}5bef39b207e1dcbb1f47f26e39065f95, {CRAM-MD5}: wrong length",
        "$2x$05$abcdefghijklmnopqrstuuLkMZtUsVwf9Ptg/wgiNv8ZhtnAHnix., $2x$: not supported",
        "secret, no scheme such as",
        "'', no scheme such as",
        "$2b$05$abcdefghijklmnopqrstuuLkMZtUsVwf9Ptg/wgiNv8ZhtnAHnix, $2b$: broken",
        "$2b$15$abcdefghijklmnopqrstuuLkMZtUsVwf9Ptg/wgiNv8ZhtnAHnix., $2b$: more than 14 rounds",
        "$1$ab$Y7nBkfq12tg8WxoTi1Ug, $1$: broken",
        "$5$rounds=1000001$ab$RCJu3q3t7gm./wmlKwo/vBc9BZiCDBlfNJxByS3WAD., $5$: more than 1000000",
        "$6$ab$x4sdMlnGh.ghbTwOOVKB, $6$: broken",
        "{SSHA}eGgdAyP52oyfRMsQbUK0fvRuKOs=, {SSHA}: no salt",
        "{SHA256}eGgdAyP52oyfRMsQbUK0fvRuKOs=, {SHA256}: wrong length",
        "{SHA}eGgd!, {SHA}: ",
        "{SHA.HEX}78681, {SHA}: ",
        "{SHA.ROT13}78681, {SHA}: unknown encoding",
        "{PBKDF2-SHA512}10000$9ySv7FgG/sBjbxp0cwHnkA, {PBKDF2-SHA512}: broken",
        "{PBKDF2}9999999$hV5.w01r9e84oE87ACANhg$Ny3Ma2eDtYBFcJnuwbVbegwYBNo, {PBKDF2}: more than",
        "{PBKDF2-SHA256}1$hV5.w01r9e84oE87ACANhg$Ny3Ma2eDtYBFcJnuwbVbegwYBNo, wrong length",
        "'$argon2id$v=19$m=9999999,t=2,p=1$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5', $argon2id$: ",
        "'$argon2i$v=19$m=256,t=999,p=1$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5', $argon2i$: ",
        "'$argon2id$v=19$m=256,t=2,p=0$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5', $argon2id$: ",
        "'$argon2id$v=19$m=256,t=2,p=1$$nf65EOgLrQMR/uIPnA4rEsF5', $argon2id$: broken"
    })
    void rejectsOthersByName(String hash, String reason) {
        var refusal = assertThrows(MailException.class, () -> HashSchemes.accept(hash));

        assertEquals(MailError.INVALID, refusal.error());
        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
    }

    @Test
    void reportsDamageOfStoredHashes() {
        var refusal =
                assertThrows(
                        MailException.class,
                        () -> HashSchemes.verifier(new PasswordHash("$2y$10$abcdef")));

        assertEquals(MailError.CORRUPTION, refusal.error());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{DES-CRYPT}ocxMzYW.mwWpQ", "{CRYPT}ocxMzYW.mwWpQ"})
    void acceptsDes(String hash) {
        PasswordVerifier verifier = HashSchemes.verifier(HashSchemes.accept(hash));
        assertTrue(verifier.matches(Secret.of(PASSWORD)));
        assertFalse(verifier.matches(Secret.of("!" + PASSWORD)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{PLAIN}" + PASSWORD,
                "{cleartext}" + PASSWORD,
                "{PLAIN.B64}R3LDvMOfZSA14oKs"
            })
    void takesUnhashedOnesForPasswords(String written) {
        assertEquals(
                new Credential.Password(Secret.of(PASSWORD)),
                HashSchemes.unwrap(new Credential.Hash(written)));
    }

    /** Made by passlib 1.7.4, in both versions. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "$bcrypt-sha256$2b,4$dcJlJDwwxKb0vEz2CkcSce$nXXxEw/UtTsnl2YVJQnjyArThXzX53i",
                "$bcrypt-sha256$v=2,t=2b,r=4$OJE0uaAdSr3MDiyi2.KB7O$KeN/xZjoxIC8iCWfwHkGmkOosIA4WgK"
            })
    void acceptsTheHashesOfMailu(String hash) {
        assertMatches(hash);
    }
}
