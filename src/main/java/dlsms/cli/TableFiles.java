package dlsms.cli;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.integration.sheet.SheetWriter;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.ExportRequest;
import dlsms.wire.v1.ImportProblem;
import dlsms.wire.v1.ImportReport;
import dlsms.wire.v1.ImportRequest;
import dlsms.wire.v1.ImportedRow;
import dlsms.wire.v1.NewAccount;
import dlsms.wire.v1.TableColumn;
import dlsms.wire.v1.TableWord;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports and exports spreadsheet files, such as lists of people or seats. */
final class TableFiles {

    private static final List<String> PROBLEMS_HEADER = List.of("ROW", "COLUMN", "PROBLEM");
    private static final List<String> ROWS_HEADER = List.of("ROW", "", "WHO OR WHAT", "DETAILS");

    private static final int PRINTED_ROWS_MAX = 50;

    /**
     * The file size above which the import's id is printed before the file is sent. The operator needs the id to look
     * up an interrupted import. Smaller imports usually finish too quickly to be interrupted.
     */
    private static final int QUICK_IMPORT_BYTES_MAX = 64 << 10;

    /** The largest file that a node accepts. */
    private static final int FILE_BYTES_MAX = 32 << 20;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "FILE", description = "a CSV or Excel (.xlsx) file")
    private Path file;

    /** The options of the import commands. */
    static final class ImportOptions {

        @Option(names = "--yes", description = "apply the import; without this option only a preview is shown")
        private boolean yes;

        @Option(
                names = "--encoding",
                paramLabel = "NAME",
                defaultValue = "",
                description = "encoding of a CSV file, such as windows-1250; UTF-8 by default")
        private String encoding;

        @Option(
                names = "--title-row",
                paramLabel = "ROW",
                description = "number of the row that has the column titles; detected by default")
        private int titleRow;

        @Option(
                names = "--no-title-row",
                description = "the file has no titles; map its columns as A, B, C with --column")
        private boolean noTitleRow;

        @Option(
                names = "--column",
                paramLabel = "TITLE=NAME",
                description = "read a column of the file as NAME, such as Desk=label; an empty NAME ignores it")
        private Map<String, String> columns = new LinkedHashMap<>();

        @Option(
                names = "--set",
                paramLabel = "NAME=VALUE",
                description = "use a fixed value for all rows, such as branch=Main")
        private Map<String, String> fixedValues = new LinkedHashMap<>();

        @Option(
                names = "--word",
                paramLabel = "NAME:WORD=MEANING",
                description = "replace a word in the column NAME, such as status:Denied=cancelled")
        private Map<String, String> valueMappings = new LinkedHashMap<>();

        @Option(
                names = "--skip-invalid",
                paramLabel = "FILE",
                description = "import the valid rows, and save the others with their reasons in this new file")
        private Optional<Path> skippedRowsFile = Optional.empty();

        private void addTo(ImportRequest.Builder request) {
            skippedRowsFile.ifPresent(path -> request.setSkipInvalidRows(true).setSkippedRowsFormat(formatOf(path)));
            request.setEncoding(encoding)
                    .setTitleRow(titleRow)
                    .setNoTitleRow(noTitleRow)
                    .putAllFixedValues(fixedValues);
            columns.forEach((title, name) ->
                    request.addColumns(TableColumn.newBuilder().setTitle(title).setName(name)));
            valueMappings.forEach((word, meaning) -> {
                String[] parts = word.split(":", 2);
                if (parts.length < 2) {
                    throw new FatalCondition(
                            ExitCode.USAGE, "--word needs a column, such as status:" + word + "=" + meaning);
                }
                request.addWords(TableWord.newBuilder()
                        .setColumn(parts[0])
                        .setWord(parts[1])
                        .setMeaning(meaning));
            });
        }
    }

    /** Returns an import request that only validates the file. */
    static ImportRequest.Builder newDryRunRequest() {
        return ImportRequest.newBuilder().setValidateOnly(true);
    }

    int importTable(
            MethodDescriptor<ImportRequest, ImportReport> method, ImportOptions options, Optional<Path> codesFile) {
        return importTable(method, options, codesFile, newDryRunRequest());
    }

    /**
     * @param codesFile the output file for the one-time codes of new accounts; empty if the import creates no accounts
     */
    int importTable(
            MethodDescriptor<ImportRequest, ImportReport> method,
            ImportOptions options,
            Optional<Path> codesFile,
            ImportRequest.Builder request) {
        if (codesFile.isPresent() && codesFile.equals(options.skippedRowsFile)) {
            throw new FatalCondition(ExitCode.USAGE, "--codes and --skip-invalid need different files");
        }
        options.addTo(request.setFile(read(file)));
        try (LibraryClient client = cluster.openForImport()) {
            ImportReport report = send(client, method, request.build());
            if (options.yes && report.getProblemCount() == 0) {
                options.skippedRowsFile.ifPresent(
                        path -> createPrivateFile(output, path, report.getSkippedCount(), "the skipped rows"));
                codesFile.ifPresent(path -> createCodesFile(output, path, report.getAdded()));
                ImportReport finalReport =
                        send(client, method, request.setValidateOnly(false).build());
                codesFile.ifPresent(path -> writeCodes(path, finalReport.getNewAccountsList()));
                // The response to a retried import lacks the file of skipped rows, so use the file from the dry run.
                ImportReport withFile = finalReport.getSkippedRowsFile().isEmpty() ? report : finalReport;
                if (finalReport.getSkippedCount() > 0) {
                    options.skippedRowsFile.ifPresent(path -> writeSkipped(path, withFile));
                }
                return print(combinedReport(report, finalReport), options);
            }
            return print(report, options);
        }
    }

    private ImportReport send(
            LibraryClient client, MethodDescriptor<ImportRequest, ImportReport> method, ImportRequest request) {
        String id = UUID.randomUUID().toString();
        String name = request.getValidateOnly() ? "preview" : "import " + id;
        if (!request.getValidateOnly() && request.getFile().size() > QUICK_IMPORT_BYTES_MAX) {
            output.printNote(name + ": sending the file");
        }
        try {
            return ProgressLine.STANDARD_ERROR.run(
                    () -> client.callLong(method, request, id), () -> describeStatus(client, id, name));
        } catch (ClusterError e) {
            if (!request.getValidateOnly()) {
                output.printNote("For the state and the codes of this import, run: dlsms import-status " + id);
            }
            throw e;
        }
    }

    private static Optional<String> describeStatus(LibraryClient client, String id, String name) {
        try {
            return ImportStatusCommand.find(client, id)
                    .map(found -> name + ": " + ImportStatusCommand.formatStatus(found));
        } catch (ClusterError e) {
            return Optional.empty(); // the import itself reports any error
        }
    }

    /**
     * Returns the report for the whole import. If the import was retried on another node after a failure, that node's
     * report covers only the remaining rows, so the counts are taken from the dry run.
     *
     * @param dryRun the report of the dry run before the import
     */
    private static ImportReport combinedReport(ImportReport dryRun, ImportReport finalReport) {
        boolean isPartial = finalReport.getAdded() + finalReport.getChanged() < dryRun.getAdded() + dryRun.getChanged();
        return finalReport.getDone() && isPartial
                ? dryRun.toBuilder()
                        .setDone(true)
                        .addAllNewAccounts(finalReport.getNewAccountsList())
                        .build()
                : finalReport;
    }

    static ByteString read(Path file) {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new FatalCondition(
                        ExitCode.USAGE, file + " has more than " + (FILE_BYTES_MAX >> 20) + " MiB, which is the limit");
            }
            return UnsafeByteOperations.unsafeWrap(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, "can't read " + file + ": " + e);
        }
    }

    /**
     * Creates the file for the one-time codes. Called before the import, because the codes would be lost if the file
     * later proved unwritable. The empty file of an interrupted import is reused.
     */
    static void createCodesFile(Output output, Path path, int accounts) {
        createPrivateFile(output, path, accounts, "the codes");
    }

    private static void createPrivateFile(Output output, Path path, int rows, String content) {
        if (rows == 0) {
            return;
        }
        if (Files.isRegularFile(path) && Files.isWritable(path) && path.toFile().length() == 0) {
            FilePermissions.restrictToOwner(output, path);
        } else {
            try {
                Files.createFile(path, FilePermissions.OWNER_ONLY);
            } catch (IOException e) {
                throw new FatalCondition(ExitCode.USAGE, "can't make " + path + " for " + content + ": " + e);
            }
        }
    }

    static void writeCodes(Path path, List<NewAccount> accounts) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("student_id", "name", "code"));
        accounts.forEach(each -> rows.add(List.of(each.getStudentId(), each.getName(), each.getCode())));
        if (!accounts.isEmpty()) {
            try {
                OutputFiles.write(path, SheetWriter.write(rows, isExcel(path)), StandardOpenOption.TRUNCATE_EXISTING);
            } catch (IOException e) {
                throw new FatalCondition(
                        ExitCode.UNEXPECTED, "the accounts are made, but " + path + " could not be written: " + e);
            }
        }
    }

    private void writeSkipped(Path path, ImportReport report) {
        try {
            OutputFiles.write(path, report.getSkippedRowsFile().toByteArray());
        } catch (IOException e) {
            throw new FatalCondition(
                    ExitCode.UNEXPECTED, "the valid rows are imported, but " + path + " could not be written: " + e);
        }
        output.printNote("Correct the skipped rows in " + path + ", and import that file with the same mapping.");
    }

    private int print(ImportReport report, ImportOptions options) {
        output.print(
                () -> formatReport(report),
                () -> Json.of(report.toBuilder().clearSkippedRowsFile().build()));
        if (options.skippedRowsFile.isEmpty()
                && report.getProblemCount() > 0
                && report.getProblemsList().stream().allMatch(each -> each.getRow() > 0)) {
            output.printNote("To import only the valid rows, use --skip-invalid FILE.");
        }
        if (report.getProblemCount() > 0 && report.getColumnsCount() > 0) {
            output.printNote(report.getColumnsList().stream()
                    .map(each -> each.getTitle() + "=" + each.getName())
                    .collect(Collectors.joining(
                            ", ", "Columns: ", ". To map the file, use --column, --set and --word.")));
            output.printNote("Names: " + String.join(", ", report.getKnownColumnsList()) + ".");
            if (!report.getTitleRowInDoubt() && report.getTitleRow() > 0 && report.getTitleRowChoicesCount() > 1) {
                output.printNote(
                        "The titles are from row " + report.getTitleRow() + ". To choose another, use --title-row.");
            }
        }
        if (report.getTitleRowInDoubt()) {
            output.printNote("If row " + report.getTitleRow() + " has the titles, add --title-row "
                    + report.getTitleRow() + ". If no row has, add --no-title-row, and map the columns as A, B, C.");
        }
        if (!report.getDone() && report.getProposedColumnsCount() > 0) {
            output.printNote(report.getProposedColumnsList().stream()
                    .map(each -> " --column '" + each.getTitle().replace("'", "'\\''") + "=" + each.getName() + "'")
                    .collect(Collectors.joining("", "To read further columns, add:", "")));
        }
        return report.getProblemCount() == 0 ? ExitCode.OK.number() : ExitCode.PROBLEMS_FOUND.number();
    }

    private static String formatReport(ImportReport report) {
        String table = report.getProblemCount() > 0
                ? TextTable.of(PROBLEMS_HEADER, truncate(report.getProblemsList()), TableFiles::row)
                : TextTable.of(ROWS_HEADER, truncate(report.getRowsList()), TableFiles::row);
        String ignored = report.getIgnoredColumnsCount() == 0
                ? ""
                : "columns left out: " + String.join(", ", report.getIgnoredColumnsList()) + "\n";
        String counts = "%s\n%s%d new, %d changed, %d as they are, %d not in the file, %d problems: %s"
                .formatted(
                        report.getFormat(),
                        ignored,
                        report.getAdded(),
                        report.getChanged(),
                        report.getUnchanged(),
                        report.getMissing(),
                        report.getProblemCount(),
                        formatOutcome(report));
        return table + "\n" + formatConflicts(report) + formatSkippedRows(report) + formatSideEffects(report)
                + formatEndedPasswords(report) + counts.strip();
    }

    private static String formatEndedPasswords(ImportReport report) {
        return report.getEndedPasswordCount() == 0
                ? ""
                : "self-registered accounts that get a code instead of their password: "
                        + report.getEndedPasswordCount() + "\n";
    }

    private static String formatSkippedRows(ImportReport report) {
        return report.getSkippedCount() == 0
                ? ""
                : TextTable.of(PROBLEMS_HEADER, truncate(report.getSkippedRowsList()), TableFiles::row) + "\n"
                        + report.getSkippedCount() + (report.getSkippedCount() == 1 ? " row" : " rows")
                        + " skipped, so nothing counts as missing\n";
    }

    private static String formatSideEffects(ImportReport report) {
        String outside = report.getMissingOutsidePeriod() == 0
                ? ""
                : report.getMissingOutsidePeriod()
                        + " missing ones are outside the file's period: only --remove-all-missing deletes them\n";
        String reservations = report.getMovedCount() + report.getDisplacedReservationCount() == 0
                ? ""
                : "reservations: %d moved, %d shortened or cancelled\n"
                        .formatted(report.getMovedCount(), report.getDisplacedReservationCount());
        return report.getDrawEntryCount() + report.getWaitlistEntryCount() + report.getOfferCount() == 0
                ? outside + reservations
                : outside
                        + reservations
                        + "affected: %d draw entries, %d waitlist entries, %d offers\n"
                                .formatted(
                                        report.getDrawEntryCount(),
                                        report.getWaitlistEntryCount(),
                                        report.getOfferCount());
    }

    /** Lists every reported conflict, because staff must decide on each. */
    private static String formatConflicts(ImportReport report) {
        String anonymousNote = report.getNameless() == 0
                ? ""
                : report.getNameless() + " rows match no account and count without a name\n";
        if (report.getConflictCount() == 0) {
            return anonymousNote;
        }
        String table = TextTable.of(
                List.of("ROW", "", "WHO OR WHAT", "CONFLICT"),
                report.getConflictsList(),
                each -> List.of(
                        each.getRow() == 0 ? "" : Integer.toString(each.getRow()),
                        each.getRow() == 0 ? "" : each.getLeftOut() ? "left out" : "included",
                        each.getTitle(),
                        each.getText()));
        return table + "\n" + report.getConflictCount() + " conflicts, " + report.getLeftOut() + " of them left out\n"
                + anonymousNote;
    }

    private static String formatOutcome(ImportReport report) {
        if (report.getDone()) {
            return "done";
        }
        return report.getProblemCount() > 0 ? "nothing can be done" : "nothing is done yet, --yes carries it out";
    }

    private static <T> List<T> truncate(List<T> all) {
        return all.subList(0, Math.min(PRINTED_ROWS_MAX, all.size()));
    }

    private static List<String> row(ImportProblem problem) {
        return List.of(
                problem.getRow() == 0 ? "-" : Integer.toString(problem.getRow()),
                problem.getColumn().isEmpty() ? "-" : problem.getColumn(),
                problem.getText());
    }

    private static List<String> row(ImportedRow row) {
        return List.of(
                row.getRow() == 0 ? "-" : Integer.toString(row.getRow()),
                row.getChange().name().toLowerCase(Locale.ROOT),
                row.getTitle(),
                row.getDetails());
    }

    int exportTable(BiFunction<LibraryClient, ExportRequest, HttpBody> method) {
        var request = ExportRequest.newBuilder().setFormat(formatOf(file));
        try (LibraryClient client = cluster.openForImport()) {
            write(output, file, method.apply(client, request.build()).getData().toByteArray());
            return ExitCode.OK.number();
        }
    }

    /** Writes a table to a new file. */
    static <T> void save(Output output, Path file, List<String> header, List<T> found, Function<T, List<String>> row) {
        var rows = new ArrayList<List<String>>();
        rows.add(header);
        found.forEach(each -> rows.add(row.apply(each)));
        write(output, file, SheetWriter.write(rows, !isCsv(file)));
    }

    private static ExportRequest.Format formatOf(Path file) {
        return isCsv(file) ? ExportRequest.Format.CSV : ExportRequest.Format.XLSX;
    }

    private static boolean isExcel(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".xlsx");
    }

    private static boolean isCsv(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".csv");
    }

    private static void write(Output output, Path file, byte[] table) {
        try {
            OutputFiles.write(file, table, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new FatalCondition(ExitCode.USAGE, "can't write " + file + ": " + e);
        }
        output.printLine(file + " is written");
        output.end();
    }
}
