package dlsms.feature.imports;

import com.google.api.HttpBody;
import com.google.protobuf.UnsafeByteOperations;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.reservations.ReservationExport;
import dlsms.feature.imports.table.ImportOptions;
import dlsms.feature.imports.table.ImportProgress;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.imports.table.Upload;
import dlsms.feature.settings.RecipientProtos;
import dlsms.integration.sheet.Mapping;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Problem;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ExportRequest;
import dlsms.wire.v1.GetImportRequest;
import dlsms.wire.v1.Import;
import dlsms.wire.v1.ImportCodeList;
import dlsms.wire.v1.ImportProblem;
import dlsms.wire.v1.ImportReport;
import dlsms.wire.v1.ImportRequest;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.ImportedRow;
import dlsms.wire.v1.NewAccount;
import dlsms.wire.v1.TableColumn;
import dlsms.wire.v1.TableWord;
import io.grpc.stub.StreamObserver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Implements the gRPC service dlsms.v1.ImportService. */
public final class ImportApi extends ImportServiceGrpc.ImportServiceImplBase {

    private static final String XLSX_CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    private static final String CSV_CONTENT_TYPE = "text/csv; charset=utf-8";

    private final Imports imports;
    private final TableExports exports;
    private final ImportQueue queue;
    private final Set<MessageChannel> messageChannels;

    public ImportApi(
            Gateway gateway,
            ImportQueue queue,
            Supplier<Set<UserId>> notifiedOfLoanEnd,
            boolean isStrict,
            Set<MessageChannel> messageChannels) {
        this.imports = new Imports(gateway, queue, notifiedOfLoanEnd, isStrict);
        this.exports = new TableExports(gateway, queue);
        this.queue = queue;
        this.messageChannels = messageChannels;
    }

    @Override
    public void importUsers(ImportRequest request, StreamObserver<ImportReport> to) {
        importTable(Imports.Kind.PEOPLE, request, to);
    }

    @Override
    public void exportUsers(ExportRequest request, StreamObserver<HttpBody> to) {
        sendFile(request, to, exports::people);
    }

    @Override
    public void importBookingRules(ImportRequest request, StreamObserver<ImportReport> to) {
        importTable(Imports.Kind.BOOKING_RULES, request, to);
    }

    @Override
    public void exportBookingRules(ExportRequest request, StreamObserver<HttpBody> to) {
        sendFile(request, to, exports::bookingRules);
    }

    @Override
    public void importLoans(ImportRequest request, StreamObserver<ImportReport> to) {
        importTable(Imports.Kind.LOANS, request, to);
    }

    @Override
    public void exportLoans(ExportRequest request, StreamObserver<HttpBody> to) {
        sendFile(request, to, exports::loans);
    }

    @Override
    public void importSeats(ImportRequest request, StreamObserver<ImportReport> to) {
        importTable(Imports.Kind.SEATS, request, to);
    }

    @Override
    public void exportSeats(ExportRequest request, StreamObserver<HttpBody> to) {
        sendFile(request, to, exports::seats);
    }

    @Override
    public void importOpeningHours(ImportRequest request, StreamObserver<ImportReport> to) {
        importTable(Imports.Kind.OPENING_HOURS, request, to);
    }

    @Override
    public void exportOpeningHours(ExportRequest request, StreamObserver<HttpBody> to) {
        sendFile(request, to, exports::openingHours);
    }

    @Override
    public void exportReservations(ExportRequest request, StreamObserver<HttpBody> to) {
        sendFile(
                request,
                to,
                (call, asExcel) -> exports.reservations(
                        call, ReservationExport.Days.of(request.getFirstDay(), request.getLastDay()), asExcel));
    }

    @Override
    public void importReservations(ImportRequest request, StreamObserver<ImportReport> to) {
        importTable(Imports.Kind.RESERVATIONS, request, to);
    }

    @Override
    public void getImport(GetImportRequest request, StreamObserver<Import> to) {
        Replies.send(to, incoming -> toProgressMessage(queue.progress(incoming.read(), request.getImportId())));
    }

    @Override
    public void listImportCodes(GetImportRequest request, StreamObserver<ImportCodeList> to) {
        Replies.sendList(
                to,
                incoming -> {
                    incoming.requireRecentSignIn();
                    return imports.codes(incoming.read(), request.getImportId());
                },
                codes -> ImportCodeList.newBuilder()
                        .addAllNewAccounts(toNewAccounts(codes))
                        .build());
    }

    private static Upload toUpload(ImportRequest request) {
        List<Mapping.Word> words = request.getWordsList().stream()
                .map(each -> new Mapping.Word(each.getColumn(), each.getWord(), each.getMeaning()))
                .toList();
        var mapping = new Mapping(
                toColumnMapping(request.getColumnsList()),
                new LinkedHashMap<>(request.getFixedValuesMap()),
                words,
                request.getTitleRow(),
                !request.getNoTitleRow());
        var skipMode = request.getSkippedRowsFormat() == ExportRequest.Format.CSV
                ? Upload.InvalidRows.SKIP_TO_CSV
                : Upload.InvalidRows.SKIP_TO_XLSX;
        return new Upload(
                request.getFile(),
                request.getEncoding(),
                mapping,
                request.getSkipInvalidRows() ? skipMode : Upload.InvalidRows.REFUSE);
    }

    private static ImportOptions toOptions(ImportRequest request) {
        return new ImportOptions(
                request.getValidateOnly(),
                request.getCancelReservations(),
                request.getSkipConflicts(),
                request.getRemoveMissing(),
                request.getRemoveAllMissing());
    }

    private void importTable(Imports.Kind kind, ImportRequest request, StreamObserver<ImportReport> to) {
        ImportOptions options = toOptions(request);
        // The use case lives as long as the import, and must not keep the file in memory once the job has read it.
        var upload = new AtomicReference<>(toUpload(request));
        Replies.send(to, incoming -> {
            if (kind == Imports.Kind.PEOPLE && !options.validateOnly()) {
                incoming.requireRecentSignIn();
            }
            var report = imports.start(incoming.call(""), kind, upload.getAndSet(null), options)
                    .get();
            return Blocking.compute(() -> toReportMessage(report));
        });
    }

    private void sendFile(
            ExportRequest request, StreamObserver<HttpBody> to, BiFunction<Call, Boolean, byte[]> export) {
        boolean asExcel = request.getFormat() != ExportRequest.Format.CSV;
        Replies.send(to, incoming -> {
            Call call = incoming.read();
            byte[] file = export.apply(call, asExcel);
            queue.reserveMemoryDuringCall(call, file);
            return file(file, asExcel);
        });
    }

    /** Wraps a spreadsheet file in an HTTP body with the matching content type. The array must not change any more. */
    public static HttpBody file(byte[] table, boolean asExcel) {
        return HttpBody.newBuilder()
                .setContentType(asExcel ? XLSX_CONTENT_TYPE : CSV_CONTENT_TYPE)
                .setData(UnsafeByteOperations.unsafeWrap(table))
                .build();
    }

    private static Map<String, String> toColumnMapping(List<TableColumn> chosenColumns) {
        var columns = new LinkedHashMap<String, String>();
        chosenColumns.forEach(each -> columns.put(each.getTitle(), each.getName()));
        return columns;
    }

    private static Import toProgressMessage(ImportProgress progress) {
        var message = Import.newBuilder()
                .setStep(Import.Step.valueOf(progress.step().name()))
                .setRowsDone(progress.rowsDone())
                .setRowsTotal(progress.rowsTotal());
        progress.counts()
                .ifPresent(counts -> message.setAdded(counts.added())
                        .setChanged(counts.changed())
                        .setUnchanged(counts.unchanged())
                        .setProblemCount(counts.problems())
                        .setSkippedCount(counts.skipped()));
        progress.failure()
                .ifPresent(failure -> message.setError(Problem.of(failure).text()));
        return message.build();
    }

    private static List<NewAccount> toNewAccounts(List<dlsms.feature.imports.table.ImportReport.AccountCode> codes) {
        return codes.stream()
                .map(each -> NewAccount.newBuilder()
                        .setStudentId(each.studentId())
                        .setName(each.name())
                        .setCode(each.code())
                        .build())
                .toList();
    }

    private static void addReview(
            ImportReport.Builder message, dlsms.feature.imports.table.ImportReport.Review review) {
        message.setConflictCount(review.conflictCount())
                .setLeftOut(review.leftOut())
                .setNameless(review.nameless())
                .setMissingOutsidePeriod(review.missingOutside());
        review.conflicts()
                .forEach(each -> message.addConflictsBuilder()
                        .setRow(each.row())
                        .setTitle(each.title())
                        .setText(each.text())
                        .setLeftOut(each.isLeftOut()));
    }

    private static ImportedRow toImportedRow(dlsms.feature.imports.table.ImportReport.Change change) {
        var row = ImportedRow.newBuilder()
                .setRow(change.row())
                .setChange(ImportedRow.Change.valueOf(change.kind().name()))
                .setTitle(change.key())
                .setDetails(change.details())
                .setRemark(change.remark());
        change.fields()
                .forEach(each -> row.addFieldsBuilder()
                        .setName(each.name())
                        .setOldValue(each.before())
                        .setNewValue(each.after()));
        return row.build();
    }

    private static List<ImportProblem> toProblemMessages(
            List<dlsms.feature.imports.table.ImportReport.Problem> problems) {
        return problems.stream()
                .map(each -> ImportProblem.newBuilder()
                        .setRow(each.row())
                        .setColumn(each.column())
                        .setText(each.text())
                        .build())
                .toList();
    }

    private ImportReport toReportMessage(dlsms.feature.imports.table.ImportReport report) {
        var message = ImportReport.newBuilder()
                .setFormat(report.format())
                .addAllIgnoredColumns(report.ignoredColumns())
                .setAdded(report.counts().added())
                .setChanged(report.counts().changed())
                .setUnchanged(report.counts().unchanged())
                .setMissing(report.counts().missing())
                .setProblemCount(report.counts().problems())
                .setProblemRowCount(report.counts().problemRows())
                .setSkippedCount(report.counts().skipped())
                .addAllSkippedRows(toProblemMessages(report.skipped().reasons()))
                .setSkippedRowsFile(report.skipped().file())
                .setDrawEntryCount(report.displaced().drawEntries())
                .setWaitlistEntryCount(report.displaced().waitlistEntries())
                .setEndedPasswordCount(report.displaced().passwords())
                .setOfferCount(report.displaced().offers())
                .setMovedCount(report.displaced().movedReservations())
                .setDisplacedReservationCount(report.displaced().reservations())
                .addAllProblems(toProblemMessages(report.problems()))
                .setDone(report.done())
                .addAllNewAccounts(toNewAccounts(report.codes()));
        if (report.displaced().recipients().total() > 0) {
            message.setRecipients(RecipientProtos.toProto(report.displaced().recipients(), messageChannels));
        }
        addReview(message, report.review());
        report.changes().forEach(each -> message.addRows(toImportedRow(each)));
        report.columns()
                .titles()
                .forEach((title, name) -> message.addColumns(
                        TableColumn.newBuilder().setTitle(title).setName(name)));
        report.columns()
                .words()
                .forEach(each -> message.addWords(TableWord.newBuilder()
                        .setColumn(each.column())
                        .setWord(each.word())
                        .setMeaning(each.meaning())));
        report.columns()
                .proposals()
                .forEach((title, name) ->
                        message.addProposedColumnsBuilder().setTitle(title).setName(name));
        report.columns()
                .titleRow()
                .choices()
                .forEach((row, text) ->
                        message.addTitleRowChoicesBuilder().setRow(row).setText(text));
        return message.setTitleRow(report.columns().titleRow().number())
                .setTitleRowInDoubt(report.columns().titleRow().isInDoubt())
                .addAllKnownColumns(report.columns().known())
                .build();
    }
}
