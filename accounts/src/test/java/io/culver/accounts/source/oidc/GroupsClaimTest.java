package io.culver.accounts.source.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.culver.model.GroupName;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms in which providers list groups, or say that they do not. */
class GroupsClaimTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    groups  | {"groups": ["Staff", "a b", 7]}             | {}                  | [7,staff]
                    groups  | {"groups": "/staff /top/choir"}             | {}                  | [/staff,/top/choir]
                    groups  | {}                                          | {}                  | [(unstated)]
                    groups  | {}                                          | {"groups": ["a"]}   | [a]
                    groups  | {"groups": []}                              | {"groups": ["a"]}   | []
                    groups  | {"_claim_names": {"groups": "src1"}}        | {}                  | [(unknown)]
                    groups  | {"_claim_names": {"address": "src1"}}       | {}                  | [(unstated)]
                    groups  | {"_claim_names": {"groups": "src1"}}        | {"groups": ["a"]}   | [a]
                    groups  | {"groups:src1": {}}                         | {}                  | [(unknown)]
                    groups  | {"hasgroups": true}                         | {}                  | [(unknown)]
                    groups  | {"hasgroups": "true", "groups": []}         | {}                  | [(unknown)]
                    groups  | {"hasgroups": true, "groups": ["a"]}        | {}                  | [a]
                    groups  | {}                                          | {"hasgroups": true} | [(unknown)]
                    groups  | {"groups": {"staff": {}}}                   | {}                  | [(unknown)]
                    groups  | {"groups": [{"name": "staff"}]}             | {}                  | [(unknown)]
                    a.roles | {"a": {"roles": ["staff"]}}                 | {}                  | [staff]
                    a.roles | {"a.roles": ["staff"]}                      | {}                  | [staff]
                    a.b.c.d | {"a": {"b.c": {"d": ["staff"]}}}            | {}                  | [staff]
                    a.roles | {"_claim_names": {"a": "src1"}}             | {}                  | [(unknown)]
                    a.roles | {"a": {"_claim_names": {"roles": "src1"}}}  | {}                  | [(unknown)]
                    a.roles | {"a": {"hasgroups": true}}                  | {}                  | [(unknown)]
                    """)
    void reads(String claim, String token, String more, String expected) throws ParseException {
        var statements = List.of(JSONObjectUtils.parse(token), JSONObjectUtils.parse(more));
        assertEquals(
                expected,
                new GroupsClaim(claim)
                        .in(statements, false).orElseThrow().stream()
                                .map(GroupName::value)
                                .sorted()
                                .collect(Collectors.joining(",", "[", "]")));
    }

    @Test
    void withoutANameTheProviderDoesNotDecide() {
        assertEquals(
                Optional.empty(), new GroupsClaim("").in(List.of(Map.of("hasgroups", true)), true));
    }
}
