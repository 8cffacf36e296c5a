package io.culver.node.admin.login;

import io.culver.accounts.history.Countries;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.AppPassword;
import io.culver.model.login.LoginAlarm;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@link LoginHistoryLimits} bounds the result. */
@Description(
        name = "account logins",
        audit = "list-logins",
        right = Right.SESSIONS,
        reads = true,
        users = true,
        json = true,
        text = {
            "Lists the last logins of an account and failed attempts, the latest first.",
            "Each line has the last time, the result, the client's address, the mechanism, the"
                    + " version of TLS and the program. Logins of a day that are alike are one line."
        })
public record ListLogins(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<LoginTopic, ListLogins.History> {

    /** Each list has the latest first. */
    public record History(List<Logins> logins, List<Device> devices, List<Alarm> alarms) {}

    /** As {@link LoginAlarm}. */
    public record Alarm(
            long number,
            Instant time,
            LoginAlarm.Kind kind,
            String address,
            Optional<String> country,
            long guesses,
            Optional<Integer> failedUsers) {}

    @Override
    public History run(Call<LoginTopic> on) {
        AccountId id = on.accounts().find(account);
        Map<String, String> names =
                on.topic().appPasswords().list(id).stream()
                        .collect(Collectors.toMap(AppPassword::id, it -> it.terms().name()));
        LoginHistory history = on.topic().history();
        Countries countries = on.topic().countries();
        List<Logins> logins =
                history.list(id).stream().map(it -> Logins.of(it, names, countries)).toList();
        return new History(
                logins,
                Device.allIn(logins),
                history.alarms(id).kept().reversed().stream()
                        .map(it ->
                                new Alarm(
                                        it.number(),
                                        it.time(),
                                        it.kind(),
                                        it.address().getHostAddress(),
                                        it.country(),
                                        it.guesses(),
                                        it.failedUsers()))
                        .toList());
    }

    @Override
    public void print(History history, Output out) {
        for (Logins logins : history.logins()) {
            if (out.isJson()) {
                out.json(logins.fields());
            } else {
                out.line("%s", logins.line());
            }
        }
    }
}
