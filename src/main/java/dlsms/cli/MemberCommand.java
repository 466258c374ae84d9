package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.library.ChangeMemberRequest;
import dlsms.wire.library.ListMembersResponse;
import dlsms.wire.library.Member;
import dlsms.wire.library.NewMember;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code member} command: lists, adds, promotes and removes cluster members. */
@Command(
        description = "Shows the members of the cluster and changes them one at a time. Run it on the"
                + " server of a member, because a new node's server has no token yet.",
        synopsisSubcommandLabel = "COMMAND")
final class MemberCommand {

    private static final List<String> HEADER = List.of("MEMBER", "ADDRESS", "ROLE", "DISK");
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final int ATTEMPTS_MAX = 3;

    @Spec
    private CommandSpec spec;

    @Command(name = "list", description = "Lists the members with their roles and disks.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            ListMembersResponse response = client.members();
            return print(output, response.getMembersList(), response.getLeaderId());
        }
    }

    @Command(name = "add", description = "Adds a node as a learner, which receives the log but doesn't vote yet.")
    int add(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ID@HOST:PORT", description = "the new node and its peer port") String member) {
        int at = member.indexOf('@');
        if (at < 1 || at == member.length() - 1) {
            throw new FatalCondition(ExitCode.USAGE, "a new member is ID@HOST:PORT, not '" + member + "'");
        }
        var newMember = NewMember.newBuilder()
                .setId(member.substring(0, at))
                .setAddress(member.substring(at + 1))
                .build();
        try (LibraryClient client = cluster.open()) {
            var request = ChangeMemberRequest.newBuilder().setAdd(newMember).build();
            List<Member> members = changeMembership(client, request, member.substring(0, at), Optional::isPresent);
            members.stream().filter(each -> each.getAddress().isEmpty()).forEach(this::warnAboutMissingAddress);
            return print(output, members, "");
        }
    }

    private void warnAboutMissingAddress(Member unaddressed) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("the new node can't reach " + unaddressed.getId() + ", which has no address: restart "
                + unaddressed.getId() + " with --peers " + unaddressed.getId() + "@HOST:PORT");
        err.flush();
    }

    @Command(name = "promote", description = "Promotes a learner that has caught up to a voting member.")
    int promote(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(
                            names = "--wait",
                            paramLabel = "SECONDS",
                            defaultValue = "0",
                            description = "how long to wait for the learner to catch up")
                    int seconds,
            @Parameters(paramLabel = "ID", description = "the learner") String member) {
        var request = ChangeMemberRequest.newBuilder().setPromote(member).build();
        long deadlineNanos = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        try (LibraryClient client = cluster.open()) {
            while (true) {
                try {
                    return print(output, changeMembership(client, request, member, MemberCommand::isVoter), "");
                } catch (ClusterError e) {
                    if (!e.reason().equals("NOT_NOW") || System.nanoTime() > deadlineNanos) {
                        throw e;
                    }
                    LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
                }
            }
        }
    }

    @Command(name = "remove", description = "Removes a member. If it is the leader, another member takes over.")
    int remove(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ID", description = "the member") String member) {
        var request = ChangeMemberRequest.newBuilder().setRemove(member).build();
        try (LibraryClient client = cluster.open()) {
            return print(output, changeMembership(client, request, member, Optional::isEmpty), "");
        }
    }

    private static boolean isVoter(Optional<Member> member) {
        return member.filter(each -> each.getRole().equals("voter")).isPresent();
    }

    /** Changes the membership. If the response is lost, checks whether the change took effect and retries if not. */
    private static List<Member> changeMembership(
            LibraryClient client, ChangeMemberRequest request, String id, Predicate<Optional<Member>> isApplied) {
        for (int attempt = 1; ; attempt++) {
            try {
                return client.changeMember(request).getMembersList();
            } catch (ClusterError e) {
                if (!e.unreachable() || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                List<Member> currentMembers = client.members().getMembersList();
                if (isApplied.test(currentMembers.stream()
                        .filter(member -> member.getId().equals(id))
                        .findFirst())) {
                    return currentMembers;
                }
            }
        }
    }

    /** @param leader the leader's id, or empty to omit it from the output */
    private static int print(Output output, List<Member> members, String leader) {
        var json = new JsonObject();
        json.add("members", Json.list(members, StatusJson::memberJson));
        if (!leader.isEmpty()) {
            json.addProperty("leader", leader);
        }
        output.print(
                () -> TextTable.of(HEADER, members, MemberCommand::row) + (leader.isEmpty() ? "" : "leader " + leader),
                () -> json);
        return ExitCode.OK.number();
    }

    private static List<String> row(Member member) {
        return List.of(
                member.getId(),
                member.getAddress().isEmpty() ? "-" : member.getAddress(),
                member.getRole(),
                member.getDisk() == 0 ? "-" : Long.toHexString(member.getDisk()));
    }
}
