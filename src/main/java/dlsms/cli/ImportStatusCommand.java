package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.GetImportRequest;
import dlsms.wire.v1.Import;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.NewAccount;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code import-status} command: finds an import again after the connection was lost. */
@Command(description = "Shows the progress or result of one of your imports, or saves its codes.")
final class ImportStatusCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "ID", description = "the id that the import command has printed")
    private String id;

    @Option(
            names = "--codes",
            paramLabel = "FILE",
            description = "a new file for the unused codes of the accounts that the import has created")
    private Optional<Path> codesFile = Optional.empty();

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            Optional<Import> importStatus = find(client, id);
            if (importStatus.isEmpty() && codesFile.isEmpty()) {
                throw new FatalCondition(
                        ExitCode.USAGE,
                        "no reachable node knows an import " + id
                                + " of yours. Nodes forget imports after a day or a restart, but --codes still works");
            }
            importStatus.map(ImportStatusCommand::formatStatus).ifPresent(output::printLine);
            codesFile.ifPresent(file -> saveCodes(client, file));
            output.end();
            return ExitCode.OK.number();
        }
    }

    private void saveCodes(LibraryClient client, Path file) {
        List<NewAccount> accounts = client.callLong(ImportServiceGrpc.getListImportCodesMethod(), request(id))
                .getNewAccountsList();
        TableFiles.createCodesFile(output, file, accounts.size());
        TableFiles.writeCodes(file, accounts);
        output.printLine(
                accounts.isEmpty() ? "there are no unused codes" : "codes saved in " + file + ": " + accounts.size());
    }

    /**
     * Looks for the import on every node, because only the receiving node stores its status. If the import was tried on
     * several nodes, prefers an attempt that has not failed.
     */
    static Optional<Import> find(LibraryClient client, String id) {
        return client.nodes().stream()
                .flatMap(node -> findAt(client, node, id).stream())
                .min(Comparator.comparing(each -> each.getStep() == Import.Step.FAILED));
    }

    private static Optional<Import> findAt(LibraryClient client, NodeAddress node, String id) {
        try {
            return Optional.of(client.callAt(node, ImportServiceGrpc.getGetImportMethod(), request(id)));
        } catch (ClusterError e) {
            if (Set.of("UNAUTHENTICATED", "PERMISSION_DENIED").contains(e.code())) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static GetImportRequest request(String id) {
        return GetImportRequest.newBuilder().setImportId(id).build();
    }

    static String formatStatus(Import importStatus) {
        String rows = importStatus.getRowsDone() + " of " + importStatus.getRowsTotal() + " rows";
        return switch (importStatus.getStep()) {
            case WAITING -> "waiting for another import";
            case READING -> "reading the file";
            case CHECKING -> "checked " + rows;
            case WRITING, STEP_UNSPECIFIED, UNRECOGNIZED -> "imported " + rows;
            case DONE ->
                importStatus.getProblemCount() > 0
                        ? "nothing was changed, because the file has problems"
                        : "done: %d new, %d changed, %d unchanged"
                                        .formatted(
                                                importStatus.getAdded(),
                                                importStatus.getChanged(),
                                                importStatus.getUnchanged())
                                + (importStatus.getSkippedCount() > 0
                                        ? ", " + importStatus.getSkippedCount() + " skipped"
                                        : "");
            case FAILED -> "failed: " + importStatus.getError() + ". Import the same file again to complete it";
        };
    }
}
