package dlsms.feature.imports.table;

import com.google.protobuf.ByteString;
import dlsms.core.codec.CommandIdentity;
import dlsms.core.model.Actor;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.Decision;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.SkippedRowsFile;
import dlsms.service.Call;
import dlsms.service.CallTimeouts;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The context of one import or preview, which runs on a thread of the {@link ImportQueue}. Its reads and writes block,
 * and end the job if they fail. Other threads may use only its accessors.
 */
public final class ImportJob {

    /** The number of rows in one log entry, and in one read. The limit keeps imports from delaying reservations. */
    public static final int BATCH_ROWS = 500;

    /** Reading a file needs its bytes in one piece, and its cells. */
    private static final long FILE_COPIES = 2;

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private static final Failure STOPPED =
            new Failure.Unavailable(Failure.Reason.OUTCOME_UNKNOWN, "the import was stopped");

    private final Gateway gateway;
    private final Call call;
    private final boolean isSmall;
    private final Mapping mapping;
    private SkippedRows skippedRows;
    private Upload upload;
    private volatile long lastIndex;
    private Optional<PlaceDirectory> places = Optional.empty();
    private volatile Optional<Failure.HeapFull> heapRefusal = Optional.empty();
    private volatile ImportProgress progress = ImportProgress.WAITING;

    ImportJob(Gateway gateway, Call call, Upload upload) {
        this(gateway, call, upload, upload.isSmall());
    }

    /** Creates a job for a large export, which has no file to read. */
    ImportJob(Gateway gateway, Call call) {
        this(gateway, call, new Upload(ByteString.EMPTY, ""), false);
    }

    private ImportJob(Gateway gateway, Call call, Upload upload, boolean isSmall) {
        String id = call.requestId().isEmpty() ? UUID.randomUUID().toString() : call.requestId();
        this.gateway = gateway;
        // Each step has its own timeout, independent of the caller's connection.
        this.call = new Call(call.actor(), id, CallTimeouts.MAX, call.freshness());
        this.upload = upload;
        this.mapping = upload.mapping();
        this.skippedRows = new SkippedRows(upload.invalidRows() != Upload.InvalidRows.REFUSE);
        this.isSmall = isSmall;
    }

    /** Runs the work and records its result in the progress. Interrupting the thread stops it. */
    <T> T run(Function<ImportJob, T> work) {
        ImportProgress end = progress.asFailed(STOPPED);
        try {
            T result = work.apply(this);
            end = progress.asDone(result);
            return result;
        } catch (FailureException e) {
            end = progress.asFailed(e.failure());
            throw e;
        } catch (CancellationException _) {
            Failure failure = heapRefusal.map(Failure.class::cast).orElse(STOPPED);
            end = progress.asFailed(failure);
            throw new FailureException(failure);
        } finally {
            releaseFile();
            skippedRows = new SkippedRows(false); // the queue remembers finished jobs
            places = Optional.empty();
            progress = end;
        }
    }

    /** Returns the log index of the job's last read or write. */
    long lastIndex() {
        return lastIndex;
    }

    /** Returns the caller's request id, or a random id if the call had none. */
    public String id() {
        return call.requestId();
    }

    public Mapping mapping() {
        return mapping;
    }

    public SkippedRows skippedRows() {
        return skippedRows;
    }

    /** Returns a new collector for the problems of the job's table. */
    public CellReader newCellReader(Calendars calendars) {
        return new CellReader(calendars, skippedRows);
    }

    Policy policy() {
        return gateway.machine().policy();
    }

    ColumnLabels columnLabels() {
        return new ColumnLabels(gateway.translations());
    }

    ImportCodes codes() {
        return new ImportCodes(gateway, user(), id());
    }

    public Instant now() {
        return gateway.now();
    }

    boolean isSmall() {
        return isSmall;
    }

    Actor actor() {
        return call.actor();
    }

    public UserId user() {
        return call.actor().user();
    }

    ImportProgress progress() {
        return progress;
    }

    /** Publishes the progress, and ends the job if it has been cancelled. */
    public void reportProgress(ImportProgress.Step step, int rowsDone, int rowsTotal) {
        checkCancelled();
        progress = progress.withStep(step, rowsDone, rowsTotal);
    }

    /** Returns whether the job must be cancelled to protect this node's heap. Also records the failure. */
    synchronized boolean isOutOfMemory(long furtherBytes) {
        if (heapRefusal.isEmpty() && !isSmall) {
            heapRefusal = gateway.heapGuard().checkRoomForWork(furtherBytes);
        }
        return heapRefusal.isPresent();
    }

    /** Ends the job unless every member has the memory for this many new records. */
    public void requireRoomFor(long records, int bytesPerRecord) {
        if (!isSmall && records > 0) {
            gateway.heapGuard().checkRoomForRecords(records * bytesPerRecord).ifPresent(refusal -> {
                throw new FailureException(refusal);
            });
        }
    }

    public static void checkCancelled() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
    }

    /**
     * Reads the uploaded file and then releases its memory. If rows may be skipped, the file is kept for
     * {@link #copySkippedRows}. Ends the job if the caller has to name another encoding.
     */
    public SheetFile readFile(BiFunction<byte[], Optional<Charset>, SheetFile> reader) {
        reportProgress(ImportProgress.Step.READING, 0, 0);
        if (isOutOfMemory(FILE_COPIES * upload.file().size())) {
            throw new CancellationException();
        }
        byte[] bytes = upload.file().toByteArray();
        if (!skippedRows.isSkippingAllowed()) {
            releaseFile();
        }
        SheetFile file = reader.apply(bytes, upload.charset());
        if (file instanceof SheetFile.Unreadable unreadable && unreadable.needsEncoding()) {
            throw Inputs.badValue("encoding", unreadable.message());
        }
        return file;
    }

    /** Returns the file of the skipped rows, or empty if it would be too large. */
    Optional<ByteString> copySkippedRows(SheetReader reader, SheetFile.Table table) {
        reportProgress(ImportProgress.Step.READING, 0, 0);
        boolean asExcel = upload.invalidRows() == Upload.InvalidRows.SKIP_TO_XLSX;
        return new SkippedRowsFile(skippedRows::reason)
                .copyRows(reader, upload.file().toByteArray(), upload.charset(), table, asExcel)
                .map(ByteString::copyFrom);
    }

    private void releaseFile() {
        upload = new Upload(ByteString.EMPTY, upload.encoding());
    }

    /** Runs a query on the main loop's thread. The query must be fast and must not return mutable state. */
    public <R> R read(Function<LibraryState, R> query) {
        // The first read uses the caller's consistency level. Later reads only have to be as recent as that read and
        // the job's own writes.
        return runStep(step -> gateway.read(lastIndex == 0 ? step : step.withLocalRead(lastIndex), query));
    }

    /** Returns the branches and areas as they were when the job first asked for them. */
    public PlaceDirectory places() {
        if (places.isEmpty()) {
            places = Optional.of(read(state -> state.places().directory()));
        }
        return places.get();
    }

    /** Returns what the rules would decide for a command now, without applying it. */
    public Decision dryRun(LibraryCommand command) {
        var rules = new LibraryRules(policy());
        return read(state -> rules.decide(state, call.actor(), gateway.now(), command));
    }

    /** Proposes a command. Its request id derives from its bytes, so a retry of the import applies it only once. */
    void write(LibraryCommand command) {
        ByteString name = ByteString.copyFromUtf8(id()).concat(ByteString.copyFrom(CommandIdentity.of(command)));
        String requestId = UUID.nameUUIDFromBytes(name.toByteArray()).toString();
        List<String> reasons = ClosureReasons.of(this, command);
        runStep(step -> gateway.propose(step.withRequestId(requestId).withReasons(reasons), command));
    }

    /** Repeats a read or a write while the node is overloaded, so that a rush of students only delays an import. */
    private <R> R runStep(Function<Call, R> work) {
        while (true) {
            checkRights();
            Call step = call.withOwnBasis();
            try {
                R result = work.apply(step);
                lastIndex = step.basis().index();
                return result;
            } catch (FailureException e) {
                checkCancelled();
                if (!(e.failure() instanceof Failure.Busy busy && busy.retryMillis() > 0)) {
                    throw e;
                }
            }
            try {
                Thread.sleep(RETRY_DELAY);
            } catch (InterruptedException _) {
                throw new CancellationException();
            }
        }
    }

    /**
     * Ends the job if its caller has lost rights since starting the job. User number 0 stands for a caller without an
     * account, and is not checked.
     */
    private void checkRights() {
        Rights originalRights = call.actor().rights();
        if (user().value() != 0
                && !gateway.machine().rightsOf(user()).orElse(originalRights).includes(originalRights)) {
            throw new FailureException(Refusal.NOT_ALLOWED);
        }
    }
}
