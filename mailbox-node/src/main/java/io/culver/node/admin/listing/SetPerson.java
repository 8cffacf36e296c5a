package io.culver.node.admin.listing;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "account person",
        audit = "set-person",
        right = Right.ACCOUNTS,
        text = "Sets the name of the person who has an account, by which account find finds it.")
public record SetPerson(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        label = "PERSON",
                        text = "Such as Ada Lovelace: up to 100 characters. Empty removes it.")
                String person)
        implements Operation<ListingTopic, Operation.Done> {
    public static final String FORM = "[^\\x00-\\x1f\\x7f-\\x9f]{0,100}";

    public SetPerson {
        if (!person.matches(FORM) || !StandardCharsets.UTF_8.newEncoder().canEncode(person)) {
            throw new WrongUsage("person: give one line of up to 100 characters");
        }
    }

    @Override
    public Done run(Call<ListingTopic> on) {
        on.topic()
                .people()
                .setName(
                        on.accounts().names().entry(account),
                        Optional.of(person.strip()).filter(it -> !it.isEmpty()));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
