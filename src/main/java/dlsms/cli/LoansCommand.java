package dlsms.cli;

import dlsms.wire.v1.ImportServiceGrpc;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code loan} command: imports and exports loan places and loans. */
@Command(description = "Imports and exports lockers, carrels and their loans.", synopsisSubcommandLabel = "COMMAND")
final class LoansCommand {

    @Command(
            name = "import",
            description = {
                "Imports lockers, carrels and their current loans from a spreadsheet.",
                "Columns of a place: branch, area, label, kind, out_of_order.",
                "Columns of a loan: student_id, email, card, first_day, last_day, extension_days, key, key_status."
            })
    int importLoans(
            @Mixin TableFiles table,
            @Mixin TableFiles.ImportOptions options,
            @Option(names = "--remove-missing", description = "delete the loans that are listed as missing")
                    boolean removeMissing) {
        return table.importTable(
                ImportServiceGrpc.getImportLoansMethod(),
                options,
                Optional.empty(),
                TableFiles.newDryRunRequest().setRemoveMissing(removeMissing));
    }

    @Command(name = "export", description = "Exports places and open loans to a new file that can be imported again.")
    int exportLoans(@Mixin TableFiles table) {
        return table.exportTable(
                (client, request) -> client.callLong(ImportServiceGrpc.getExportLoansMethod(), request));
    }
}
