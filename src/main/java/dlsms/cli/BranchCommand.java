package dlsms.cli;

import com.google.protobuf.Message;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.Area;
import dlsms.wire.v1.Branch;
import dlsms.wire.v1.ListAreasRequest;
import dlsms.wire.v1.ListBranchesRequest;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.UpdateAreaRequest;
import dlsms.wire.v1.UpdateBranchRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code branch} command: lists and changes branches and their areas. */
@Command(description = "Shows and changes branches and their areas.", synopsisSubcommandLabel = "COMMAND")
final class BranchCommand {

    private static final List<String> HEADER = List.of("BRANCH", "NAME", "SEATS", "CONTACT");
    private static final List<String> AREAS_HEADER = List.of("AREA", "NAME", "FLOOR", "SEATS", "CONTACT");

    @Command(name = "list", description = "Lists all branches.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            List<Branch> all = client.call(
                            SeatServiceGrpc.getListBranchesMethod(), ListBranchesRequest.getDefaultInstance())
                    .getBranchesList();
            output.print(() -> TextTable.of(HEADER, all, BranchCommand::row), () -> Json.list(all, Json::of));
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(Branch branch) {
        return List.of(
                branch.getId(),
                branch.getName(),
                Integer.toString(branch.getSeatCount()),
                branch.getContact().isEmpty() ? "-" : branch.getContact());
    }

    @Command(name = "areas", description = "Lists the areas of a branch.")
    int areas(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "BRANCH", description = "the name of the branch") String branch) {
        var request = ListAreasRequest.newBuilder().setBranch(branch).build();
        try (LibraryClient client = cluster.open()) {
            new PlaceLookup(client).check(output, branch, "");
            List<Area> all =
                    client.call(SeatServiceGrpc.getListAreasMethod(), request).getAreasList();
            output.print(() -> TextTable.of(AREAS_HEADER, all, BranchCommand::row), () -> Json.list(all, Json::of));
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(Area area) {
        return List.of(
                area.getId(),
                area.getName(),
                area.getFloor().isEmpty() ? "-" : area.getFloor(),
                Integer.toString(area.getSeatCount()),
                area.getContact().isEmpty() ? "-" : area.getContact());
    }

    /** The options that change the displayed details of a branch or area. */
    static final class Details {

        @Option(names = "--area", paramLabel = "AREA", description = "change this area of the branch")
        private String area;

        @Option(names = "--name", paramLabel = "TEXT", description = "the new name; '' restores the original name")
        private String name;

        @Option(
                names = "--name-in",
                paramLabel = "TAG=TEXT",
                description = "the name in a language, such as cy=Llyfrgell; 'cy=' for the default name")
        private Map<String, String> translatedNames = new TreeMap<>();

        @Option(names = "--name-en", paramLabel = "TEXT", description = "the English name; '' for the default name")
        private String englishName;

        @Option(names = "--name-de", paramLabel = "TEXT", description = "the German name; '' for the default name")
        private String germanName;

        @Option(names = "--name-zh", paramLabel = "TEXT", description = "the Chinese name; '' for the default name")
        private String chineseName;

        @Option(names = "--contact", paramLabel = "TEXT", description = "contact details")
        private String contact;

        @Option(names = "--floor", paramLabel = "TEXT", description = "the floor of the area")
        private String floor;

        @Option(
                names = "--public-room-times",
                arity = "1",
                paramLabel = "true|false",
                description = "whether anybody can see when the branch's group rooms are free")
        private Boolean publicRoomTimes;
    }

    @Command(
            name = "change",
            description = "Changes how a branch or an area is shown to users. Commands and links also keep"
                    + " working with the original name.")
    int change(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin Details details,
            @Parameters(paramLabel = "BRANCH", description = "the name of the branch") String branch) {
        try (LibraryClient client = cluster.open()) {
            new PlaceLookup(client).check(output, branch, details.area == null ? "" : details.area);
            Message changed =
                    details.area == null ? updateBranch(client, details, branch) : updateArea(client, details, branch);
            if (details.area == null && details.floor != null) {
                output.printNote("--floor was ignored, because only an area has a floor. Add --area AREA.");
            }
            if (details.area != null && details.publicRoomTimes != null) {
                output.printNote("--public-room-times was ignored, because it applies to a whole branch. Omit --area.");
            }
            output.print(() -> "changed", () -> Json.of(changed));
            return ExitCode.OK.number();
        }
    }

    private static Message updateBranch(LibraryClient client, Details details, String branch) {
        var request = UpdateBranchRequest.newBuilder().setBranch(branch);
        Optional.ofNullable(details.name).ifPresent(request::setName);
        Optional.ofNullable(details.contact).ifPresent(request::setContact);
        Optional.ofNullable(details.publicRoomTimes).ifPresent(request::setPublicRoomTimes);
        request.putAllNames(details.translatedNames);
        Optional.ofNullable(details.englishName).ifPresent(request::setNameEn);
        Optional.ofNullable(details.germanName).ifPresent(request::setNameDe);
        Optional.ofNullable(details.chineseName).ifPresent(request::setNameZh);
        return client.call(SeatServiceGrpc.getUpdateBranchMethod(), request.build());
    }

    private static Message updateArea(LibraryClient client, Details details, String branch) {
        var request = UpdateAreaRequest.newBuilder().setBranch(branch).setArea(details.area);
        Optional.ofNullable(details.name).ifPresent(request::setName);
        Optional.ofNullable(details.contact).ifPresent(request::setContact);
        Optional.ofNullable(details.floor).ifPresent(request::setFloor);
        request.putAllNames(details.translatedNames);
        Optional.ofNullable(details.englishName).ifPresent(request::setNameEn);
        Optional.ofNullable(details.germanName).ifPresent(request::setNameDe);
        Optional.ofNullable(details.chineseName).ifPresent(request::setNameZh);
        return client.call(SeatServiceGrpc.getUpdateAreaMethod(), request.build());
    }
}
