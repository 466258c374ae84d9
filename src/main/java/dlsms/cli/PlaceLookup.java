package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.ListAreasRequest;
import dlsms.wire.v1.ListBranchesRequest;
import dlsms.wire.v1.SeatServiceGrpc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The names of branches and areas for one command, which are read from the cluster when they are first needed. */
final class PlaceLookup {

    private final LibraryClient client;
    private final Map<String, PlaceDirectory> areasByBranch = new HashMap<>();
    private Optional<PlaceDirectory> branches = Optional.empty();
    private boolean hasFailed;

    PlaceLookup(LibraryClient client) {
        this.client = client;
    }

    /**
     * Checks the names that the user has given. Refuses one that can mean several places, because the cluster would
     * take it as an id, and notes an original name. Unknown places are left to the cluster.
     *
     * @param branch empty for any branch
     * @param area empty for none
     */
    void check(Output output, String branch, String area) {
        if (!branch.isEmpty()) {
            Optional<Scope> found = check(output, branches(), new Scope(branch, ""), branch);
            if (found.isPresent() && !area.isEmpty()) {
                checkArea(output, found.get().branch(), area);
            }
        } else if (!area.isEmpty()) {
            branches().branches().forEach(id -> checkArea(output, id, area));
        }
    }

    /** Like {@link #check}, for an area of the branch with this id. */
    void checkArea(Output output, String branch, String area) {
        check(output, areas(branch), new Scope(branch, area), area);
    }

    private static Optional<Scope> check(Output output, PlaceDirectory places, Scope input, String typed) {
        List<Scope> candidates = places.findByIdOrName(input);
        if (candidates.size() > 1) {
            throw new FatalCondition(
                    ExitCode.USAGE,
                    "'" + typed + "' is the current or the original name of several places: write "
                            + candidates.stream()
                                    .map(places::unambiguousName)
                                    .collect(Collectors.joining("' or '", "'", "'")));
        }
        places.findRenamed(input)
                .ifPresent(place -> output.printNote("'" + typed + "' is now called '" + places.name(place) + "'."));
        return candidates.stream().findFirst();
    }

    String branchName(String branch) {
        return name(new Scope(branch, ""));
    }

    String branchNames(List<String> ids) {
        return ids.stream().map(this::branchName).collect(Collectors.joining(", "));
    }

    /** Returns an area's current name, or an empty string if {@code area} is empty. */
    String areaName(String branch, String area) {
        return area.isEmpty() ? "" : name(new Scope(branch, area));
    }

    /** Falls back to the id, because a change that was made must not be reported as failed for want of a name. */
    private String name(Scope place) {
        if (!hasFailed && !place.branch().isEmpty()) {
            try {
                return (place.area().isEmpty() ? branches() : areas(place.branch())).name(place);
            } catch (ClusterError e) {
                hasFailed = true;
            }
        }
        return PlaceDirectory.EMPTY.name(place);
    }

    private PlaceDirectory branches() {
        if (branches.isEmpty()) {
            branches = Optional.of(new PlaceDirectory(client
                    .call(SeatServiceGrpc.getListBranchesMethod(), ListBranchesRequest.getDefaultInstance())
                    .getBranchesList()
                    .stream()
                    .map(each -> place(new Scope(each.getId(), ""), each.getName(), each.getNamesMap()))
                    .toList()));
        }
        return branches.get();
    }

    private PlaceDirectory areas(String branch) {
        return branches().contains(new Scope(branch, ""))
                ? areasByBranch.computeIfAbsent(branch, this::readAreas)
                : PlaceDirectory.EMPTY;
    }

    private PlaceDirectory readAreas(String branch) {
        var request = ListAreasRequest.newBuilder().setBranch(branch).build();
        return new PlaceDirectory(client.call(SeatServiceGrpc.getListAreasMethod(), request).getAreasList().stream()
                .map(each -> place(new Scope(branch, each.getId()), each.getName(), each.getNamesMap()))
                .toList());
    }

    private static PlaceDirectory.Place place(Scope id, String name, Map<String, String> translations) {
        var naming = new PlaceDetails.Change(Optional.of(name), Optional.empty(), Optional.empty(), Optional.empty());
        return new PlaceDirectory.Place(
                naming.with(new TreeMap<>(translations)).applyTo(PlaceDetails.empty(0, id)), true);
    }
}
