package io.culver.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users read about the errors in their scripts. Scripts begin in line 1; ¶ ends a line. */
class ErrorsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    keep                            | 1:5 expected ";" or "{" after keep, found the end of the script
                    keep;¶  foo;                    | 2:3 unknown command "foo"
                    keep;;                          | 1:6 expected a command, found ";"
                    if true { keep; ¶               | 2:1 expected a command or "}", found the end of the script
                    if true keep;                   | 1:4 true does not take a test
                    if true;                        | 1:1 if needs a block in braces
                    if { keep; }                    | 1:1 if needs a test
                    if (true, false) { }            | 1:1 if takes one test, or several in allof or anyof
                    if foo { }                      | 1:4 unknown test "foo"
                    if anyof (true, ) { }           | 1:17 expected a test, found ")"
                    if not { }                      | 1:4 not needs a test
                    if true {} else {} else {}      | 1:20 else must follow an if
                    elsif true {}                   | 1:1 elsif must follow an if
                    if true {} else true {}         | 1:12 else does not take a test
                    keep {}                         | 1:1 keep does not take a block
                    keep true;                      | 1:1 keep does not take a test
                    keep "x";                       | 1:6 keep does not take this many arguments
                    keep :foo;                      | 1:6 keep does not take :foo here
                    redirect;                       | 1:1 redirect needs an address
                    redirect 5;                     | 1:1 redirect needs an address
                    redirect "ada";                 | 1:1 not an address: "ada"
                    redirect "a@b.c, d@e.f";        | 1:1 not an address: "a@b.c, d@e.f"
                    redirect "a b@c.d";             | 1:1 not an address: "a b@c.d"
                    redirect "a@b c.d";             | 1:1 not an address: "a@b c.d"
                    redirect "a@b.c <d@e.f> g";     | 1:1 not an address: "a@b.c <d@e.f> g"
                    redirect ["a@b.c", "d@e.f"];    | 1:1 an address must be one string, not a list
                    keep;¶require "copy";           | 2:1 require must come before all other commands
                    require "foo";                  | 1:1 the extension "foo" is not supported
                    require 5;                      | 1:1 require takes one list of extensions
                    fileinto "x";                   | 1:1 fileinto needs: require "fileinto"; at the beginning
                    redirect :copy "a@b.c";         | 1:10 :copy needs: require "copy"; at the beginning
                    require "fileinto";fileinto ""; | 1:20 not a mailbox name: ""
                    "keep";                         | 1:1 expected a command, found a string
                    keep; "                         | 1:7 this string has no closing quote
                    keep; /* x                      | 1:7 this comment has no closing */
                    redirect text: x                | 1:10 the text must begin on the line after "text:"
                    redirect text:¶x¶               | 1:10 this text has no line with a single dot at its end
                    keep ä;                         | 1:6 unexpected character U+00E4
                    keep %;                         | 1:6 unexpected character "%"
                    """)
    void commands(String script, String error) {
        check(script, error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    if size 5 {}                    | 1:4 size needs either :over or :under
                    if size :over :under 5 {}       | 1:4 size needs either :over or :under
                    if size :over "5" {}            | 1:4 size needs a number of octets
                    if size :over 5KB {}            | 1:15 a number can only end in K, M or G
                    if size :over 9999999999999999 {} | 1:15 this number is too large
                    if size :over 999999999999999G {} | 1:15 this number is too large
                    if header "a" {}                | 1:4 header needs a list of texts
                    if header ["a" "b"] "c" {}      | 1:16 expected "," or "]" after a string, found a string
                    if header "a" :is "b" {}        | 1:15 tags must come before the other arguments
                    if header :is :is "a" "c" {}    | 1:15 :is is repeated
                    if header :is :matches "a" "" {} | 1:4 a test has only one of :is, :contains, :matches, :regex, :count and :value
                    if header :comparator "x" "a" "" {} | 1:4 the comparator "x" is not supported
                    if header :comparator 1 "a" "" {} | 1:4 :comparator must be followed by a string
                    """)
    void tests(String script, String error) {
        check(script, error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    if header :count "ge" "a" "" {} | 1:11 :count needs: require "relational"; at the beginning
                    if address :all :domain "a" "" {} | 1:4 a test has only one of :all, :localpart, :domain, :user and :detail
                    require "relational"; if header :count "x" "a" "" {} | 1:26 the relation must be "gt", "ge", "lt", "le", "eq" or "ne"
                    require "envelope"; if envelope "x" "" {} | 1:24 the envelope has no part "x", only "from" and "to"
                    require "variables"; set "a b" "";  | 1:22 not a variable's name: "a b"
                    require "variables"; set "1" "";    | 1:22 not a variable's name: "1"
                    require "variables"; set "${a}" ""; | 1:22 the name of a variable must not have variables
                    require "variables"; redirect "${a.b}"; | 1:31 unknown namespace in ${a.b}
                    require "variables"; redirect "${a}"; | 1:22 not an address: ""
                    require "variables"; set :upper :lower "a" ""; | 1:22 :lower excludes :upper
                    require "imap4flags"; setflag "a" "b"; | 1:23 a variable needs: require "variables"; at the beginning
                    require "encoded-character"; redirect "${unicode:D800}"; | 1:39 not a Unicode character: D800
                    require "date"; if currentdate "x" "" {} | 1:20 unknown date part: "x"
                    require "date"; if currentdate :zone "CET" "year" "" {} | 1:20 the zone must be an offset such as "+0100"
                    require "index"; if header :last "a" "" {} | 1:21 :last needs :index
                    require "index"; if header :index 0 "a" "" {} | 1:21 :index counts from 1
                    require "editheader"; addheader "a b" ""; | 1:23 not the name of a header field: "a b"
                    require "vacation"; vacation "a"; vacation "b"; | 1:35 vacation cannot be combined with vacation
                    require "vacation"; vacation :seconds 5 "a"; | 1:30 :seconds needs: require "vacation-seconds"; at the beginning
                    require ["include", "variables"]; set "x" ""; global "x"; | 1:47 "x" has a value already, and cannot become global
                    require ["include", "variables"]; global "global.x"; | 1:35 global takes names without a prefix: "x"
                    require ["fileinto", "encoded-character"]; fileinto "${hex:c3}"; | 1:44 not a mailbox name: "${hex:c3}"
                    require "encoded-character"; redirect "${hex:c3}@b.c"; | 1:30 not an address: "\uFFFD@b.c"
                    require ["fileinto", "special-use"]; fileinto :specialuse "x" "A"; | 1:38 the special use "x" is not supported
                    require "include"; include "again"; | in "again", 3:58 the script "again" includes itself
                    require "include"; include "none";  | 1:20 the included script "none" does not exist
                    require "include"; include "wrong"; | in "wrong", 2:1 unknown command "foo"
                    """)
    void extensions(String script, String error) {
        check(script, error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# rules\rfoo;\r", "# rules\r\r\nfoo;", "\uFEFF# rules\r\nfoo;"})
    void readsTheLinesOfAllEditors(String script) {
        check(script, "2:1 unknown command \"foo\"");
    }

    /** RFC 6609 §3.1 */
    @Test
    void knowsThatTheFirstScriptIsRunning() throws IOException {
        check(
                Files.readString(Path.of("src/test/included/again.sieve")),
                "3:58 the script \"again\" includes itself");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    (a          | lacks a closing parenthesis
                    [a          | lacks a closing bracket
                    []          | lacks a closing bracket
                    *a          | has nothing that * could repeat
                    (?i)a       | has nothing that ? could repeat
                    ^+          | has nothing that + could repeat
                    a{x}        | has braces without a count such as {2} or {2,5}
                    a{2,1}      | needs counts that ascend, up to 1000
                    a{1001}     | needs counts that ascend, up to 1000
                    (a{99}){99} | is too large
                    [z-a]       | has a range that descends
                    [[:word:]]  | has the unknown class [:word:]
                    [[:alpha]   | has a malformed class in brackets
                    [[.ch.]]    | has the unknown collating element ch
                    (a)\\1      | has a back reference, which is not supported
                    a\\         | ends with a backslash
                    """)
    void regularExpressions(String pattern, String fault) {
        String script =
                "require \"regex\";\nif header :regex \"absent\" \"%s\" {}"
                        .formatted(pattern.replace("\\", "\\\\"));
        assertEquals(
                Optional.of(
                        "line 2, column 4: the regular expression %s: \"%s\""
                                .formatted(fault, pattern)),
                new SieveLanguage().error(script));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            textBlock =
                    """
                    regex        | if header :regex :comparator "i;ascii-numeric" "a" "b" {} | 2:4 this comparator needs: require "comparator-i;ascii-numeric"; at the beginning
                    regex", "comparator-i;unicode-casemap | if header :regex :comparator "i;unicode-casemap" "a" "b" {} | 2:4 :regex takes only the comparators i;octet and i;ascii-casemap
                    regex", "variables | set "p" "(";¶if header :regex "to" "${p}" {} | 3:1 the regular expression lacks a closing parenthesis: "("
                    copy         | if header :regex "a" "b" {}            | 2:11 :regex needs: require "regex"; at the beginning
                    variables    | set :quoteregex "a" "b";               | 2:5 :quoteregex needs: require "regex"; at the beginning
                    variables    | set :encodeurl "a" "b";                | 2:5 :encodeurl needs: require "enotify"; at the beginning
                    copy         | if exists :mime "a" {}                 | 2:11 :mime needs: require "mime"; at the beginning
                    mime         | if exists :anychild "a" {}             | 2:4 :anychild needs :mime
                    mime         | if header :type "a" "b" {}             | 2:4 :type, :subtype, :contenttype and :param need :mime
                    mime         | if header :mime :type :subtype "a" "b" {} | 2:4 header has only one of :type, :subtype, :contenttype and :param
                    foreverypart | foreverypart {} break;                 | 2:17 break is not inside a loop
                    foreverypart | foreverypart { break :name "a"; }      | 2:16 break is not inside a loop named "a"
                    foreverypart | foreverypart;                          | 2:1 foreverypart needs a block in braces
                    extracttext  | extracttext "a";                       | 2:1 extracttext is not inside foreverypart
                    spamtest     | if spamtest :percent "1" {}            | 2:13 :percent needs: require "spamtestplus"; at the beginning
                    virustest    | if virustest ["1", "2"] {}             | 2:4 the value must be one string, not a list
                    enotify      | notify :importance "0" "mailto:";      | 2:1 :importance must be "1", "2" or "3"
                    enotify      | notify :from "me" "mailto:";           | 2:1 not an address: "me"
                    enotify      | notify :options "a" "mailto:";         | 2:1 not an option such as name=value: "a"
                    enotify      | notify "tel:1";                        | 2:1 cannot notify by this URI, as only mailto is supported: "tel:1"
                    enotify      | notify "mailto:me";                    | 2:1 cannot notify by this URI, as "me" is no address: "mailto:me"
                    enotify      | notify "mailto:a%0Ab@c.d";             | 2:1 cannot notify by this URI, as "a b@c.d" is no address: "mailto:a%0Ab@c.d"
                    enotify      | notify "mailto:?body=5%";              | 2:1 cannot notify by this URI, as "%" must be percent-encoded: "mailto:?body=5%"
                    enotify      | notify "mailto:?a%0Ab=c";              | 2:1 cannot notify by this URI, as "a%0Ab=c" is no header field: "mailto:?a%0Ab=c"
                    enotify      | notify "mailto:?body=a&Body=b";        | 2:1 cannot notify by this URI, as Body is repeated: "mailto:?body=a&Body=b"
                    """)
    void withExtension(String extension, String script, String error) {
        check("require [\"" + extension + "\"];¶" + script, error);
    }

    private static void check(String script, String error) {
        String shown =
                Running.result(
                                script.replace('¶', '\n'),
                                Running.delivery(
                                        "ada@example.com",
                                        "me@example.org",
                                        "To: me@example.org\r\n\r\n"))
                        .strip()
                        .replaceFirst("line (\\d+), column (\\d+):", "$1:$2");
        assertEquals(error, shown);
    }

    @Test
    void reportsTheFirstError() {
        var language = new SieveLanguage();
        assertEquals(Optional.empty(), language.error("keep;"));
        assertEquals(
                Optional.of("line 1, column 1: redirect needs an address"),
                language.error("redirect; redirect;"));
    }
}
