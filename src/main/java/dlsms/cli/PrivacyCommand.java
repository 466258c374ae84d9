package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.DataPlace;
import dlsms.wire.v1.GetPrivacyRecordRequest;
import dlsms.wire.v1.PrivacyRecord;
import dlsms.wire.v1.PrivacyServiceGrpc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code privacy} command: prints the record of processing activities. Queries every node, because each node has
 * its own options.
 */
@Command(
        description = {
            "Prints the record for a data protection officer (Article 30 GDPR) in Markdown.",
            "It lists which personal data is stored, why, where and for how long, and who can see it. It"
                    + " is generated from the cluster's current settings."
        })
final class PrivacyCommand implements Callable<Integer> {

    private static final GetPrivacyRecordRequest REQUEST = GetPrivacyRecordRequest.getDefaultInstance();

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.open()) {
            PrivacyRecord first = client.call(PrivacyServiceGrpc.getGetPrivacyRecordMethod(), REQUEST);
            Stream<PrivacyRecord> others = client.nodes().stream().flatMap(node -> fetchRecord(client, node).stream());
            PrivacyRecord merged = merge(Stream.concat(Stream.of(first), others).toList());
            output.print(() -> PrivacyText.of(merged), () -> Json.of(merged));
            return ExitCode.OK.number();
        }
    }

    private static Optional<PrivacyRecord> fetchRecord(LibraryClient client, NodeAddress node) {
        try {
            return Optional.of(client.callAt(node, PrivacyServiceGrpc.getGetPrivacyRecordMethod(), REQUEST));
        } catch (ClusterError e) {
            return Optional.empty(); // The merged record warns about missing nodes.
        }
    }

    /**
     * Merges the records of several nodes. Includes a storage location or a warning if any node reports it, but a
     * safeguard only if all nodes do.
     */
    static PrivacyRecord merge(List<PrivacyRecord> records) {
        PrivacyRecord first = records.getFirst();
        List<String> queriedNodes =
                records.stream().map(PrivacyRecord::getNode).distinct().sorted().toList();
        var merged = first.toBuilder()
                .setNode(String.join(", ", queriedNodes))
                .clearData()
                .addAllData(union(records, PrivacyRecord::getDataList))
                .clearReaders()
                .addAllReaders(union(records, PrivacyRecord::getReadersList))
                .clearPlaces()
                .addAllPlaces(mergeDataStores(records))
                .clearSafeguards()
                .addAllSafeguards(first.getSafeguardsList().stream()
                        .filter(text -> records.stream()
                                .allMatch(each -> each.getSafeguardsList().contains(text)))
                        .toList())
                .clearWarnings()
                .addAllWarnings(union(records, PrivacyRecord::getWarningsList));
        List<String> missingNodes = first.getNodesList().stream()
                .filter(node -> !queriedNodes.contains(node))
                .toList();
        if (!missingNodes.isEmpty()) {
            merged.addWarnings("This record lacks the options of " + String.join(", ", missingNodes)
                    + ". Name all nodes with --nodes while they run.");
        }
        return merged.build();
    }

    private static <T> List<T> union(List<PrivacyRecord> records, Function<PrivacyRecord, List<T>> part) {
        return records.stream().map(part).flatMap(List::stream).distinct().toList();
    }

    private static List<DataPlace> mergeDataStores(List<PrivacyRecord> records) {
        Map<String, DataPlace> byId = new LinkedHashMap<>();
        union(records, PrivacyRecord::getPlacesList)
                .forEach(place -> byId.merge(place.getId(), place, PrivacyCommand::merge));
        return List.copyOf(byId.values());
    }

    private static DataPlace merge(DataPlace one, DataPlace other) {
        return (one.getOn() ? one : other)
                .toBuilder()
                        .clearAddresses()
                        .addAllAddresses(
                                Stream.concat(one.getAddressesList().stream(), other.getAddressesList().stream())
                                        .distinct()
                                        .toList())
                        .build();
    }
}
