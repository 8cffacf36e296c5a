package io.culver.node.admin.group;

import io.culver.accounts.limits.GroupLimits;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Set;

/** Fails with {@code NO_SUCH_ACCOUNT} or {@code LIMIT}; {@code CANNOT} for a forgotten group. */
@Description(
        name = "group add",
        right = Right.ACCOUNTS,
        text = "Adds users to a group, which need not exist.")
public record AddToGroup(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group,
        @Argument(label = "USER", text = "Login names.", repeats = true) LoginName user,
        @Argument(
                        option = "--keep-shares",
                        text =
                                "Gives them the shares and addresses of a group whose users are all gone.")
                boolean keepShares)
        implements Operation<GroupTopic, AddToGroup.Added> {
    /**
     * The result.
     *
     * @param inherits whether the group had no users, but shares or addresses
     */
    public record Added(boolean inherits) {}

    public AddToGroup(GroupName group, LoginName user) {
        this(group, user, false);
    }

    @Override
    public Audit audit() {
        return Audit.of("add-to-group").withAccount(user).withGroup(group);
    }

    @Override
    public Added run(Call<GroupTopic> on) {
        if (!on.topic().addresses().of(group).isEmpty()) {
            Set<AccountId> users =
                    on.accounts().groups().accounts(group, GroupLimits.MEMBERS).keySet();
            if (users.size() >= GroupLimits.MEMBERS && !users.contains(on.accounts().find(user))) {
                throw AddGroupAddress.tooManyUsers();
            }
        }
        ForgottenGroups forgotten = on.topic().forgotten();
        boolean isForgotten = forgotten.wouldPassTo(group, on.accounts().find(user));
        if (isForgotten && !keepShares) {
            throw Cause.FORGOTTEN_GROUP.refusal();
        }
        boolean inherits = isForgotten || on.topic().erasure().isAbandoned(group);
        forgotten.prepare(group);
        on.accounts().setMember(group, user, true);
        return new Added(inherits);
    }

    @Override
    public void print(Added result, Output out) {
        if (result.inherits()) {
            out.note(
                    user
                            + " gets the shares or addresses that this group had already; to start without them, run 'group remove' and 'group delete'");
        }
    }
}
