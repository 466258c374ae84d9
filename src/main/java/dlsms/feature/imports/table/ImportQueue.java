package dlsms.feature.imports.table;

import dlsms.net.gate.Limit;
import dlsms.net.gate.Permit;
import dlsms.net.gate.Permits;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.CallTimeouts;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.threads.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's imports and previews one at a time, which bounds their memory and CPU use. If the call is cancelled, a
 * preview stops, whereas an import runs to completion and its result is kept for the caller. Thread-safe.
 *
 * <p>An import's progress is not replicated, because that would put files with names into the log.
 */
public final class ImportQueue {

    /** The maximum number of jobs that are running or waiting. */
    static final int JOBS_MAX = 16;

    /**
     * The maximum number of imports whose results are kept. Up to this many small imports and this many large imports
     * are kept.
     */
    private static final int RETAINED_IMPORTS_MAX = 20;

    private static final Duration RETENTION_MAX = Duration.ofDays(1);
    private static final long POLL_INTERVAL_MILLIS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(ImportQueue.class);

    private final Gateway gateway;
    private final Permits permits;
    private final Semaphore largeJobPermit = new Semaphore(1, true);
    // Small jobs have their own permit, so that they don't wait for minutes behind a large import. For example, the web
    // forms that add a person or a few seats submit their input as a small table.
    private final Semaphore smallJobPermit = new Semaphore(1, true);
    private final List<ImportJob> activeJobs = new ArrayList<>();
    private final List<RetainedImport> retainedImports = new ArrayList<>(); // oldest first

    /** @param permits limits the memory of all uploaded and exported files */
    public ImportQueue(Gateway gateway, Permits permits) {
        this.gateway = gateway;
        this.permits = permits;
    }

    /**
     * An import that is running or has ended.
     *
     * @param fingerprint identifies the kind of import, its file and its options
     * @param report the report without the one-time codes and the file of skipped rows. {@link ImportCodes} can derive
     *     the codes again, and a preview recreates the file
     */
    private record RetainedImport(ImportJob job, List<?> fingerprint, Instant startedAt, Future<ImportReport> report) {

        /** Returns whether a retry should get this import's report instead of running again. */
        boolean isReusableForRetry() {
            return !report.isDone()
                    || report.state() == Future.State.SUCCESS
                            && report.resultNow().done();
        }
    }

    /**
     * Runs a read-only job. If the job fails, the failure is kept so that the caller can get it from {@link #progress}.
     * This is needed for slow jobs, whose HTTP response begins before the job ends and therefore can't report a
     * failure.
     */
    public <T> T preview(Call call, Upload upload, Function<ImportJob, T> work) {
        return startPreview(call, upload, work).get();
    }

    private <T> Supplier<T> startPreview(Call call, Upload upload, Function<ImportJob, T> work) {
        var job = new ImportJob(gateway, call, upload);
        Future<T> result = start(job, upload.validate(), work, call.isCancelled());
        return () -> awaitPreview(call, job, result);
    }

    private <T> T awaitPreview(Call call, ImportJob job, Future<T> result) {
        try {
            return await(call, job, result);
        } catch (FailureException e) {
            if (!call.isCancelled().getAsBoolean()) {
                retain(new RetainedImport(job, List.of(), gateway.now(), CompletableFuture.failedFuture(e)));
            }
            throw e;
        }
    }

    /**
     * Runs an export that may need as much memory as a large import. It stops when its call is cancelled. It is refused
     * rather than queued behind a large job, because an idle HTTP download would time out.
     */
    public byte[] export(Call call, Function<ImportJob, byte[]> work) {
        var job = new ImportJob(gateway, call);
        Future<byte[]> file;
        synchronized (this) {
            if (!activeJobs.stream().allMatch(ImportJob::isSmall)) {
                throw new FailureException(new Failure.Busy("largeTablesMax", Failure.Busy.UPLOAD_RETRY_MILLIS));
            }
            file = start(job, Optional.empty(), work, call.isCancelled());
        }
        return await(call, job, file);
    }

    /**
     * Counts an exported file against the memory limit for spreadsheets until the call has ended. Fails with Busy if
     * the file would exceed the limit.
     */
    public void reserveMemoryDuringCall(Call call, byte[] file) {
        Permit permit = permits.acquireUpload();
        permit.addBytes(file.length);
        Optional<Limit> exceededLimit = permit.exceededByteLimit();
        if (exceededLimit.isPresent()) {
            permit.release();
            throw new FailureException(Failure.Busy.of(exceededLimit.get()));
        }
        runWhen(call.isCancelled(), new CompletableFuture<>(), permit::release);
    }

    /**
     * Starts an import or its preview. A retry of an import gets the report of the first attempt, which may still be
     * running: importing the file again would change nothing and produce a misleading report.
     *
     * @param kind the kind of records, for the log
     * @return waits for the report. Waiting is a separate step, because the JVM's interpreter keeps the parameters of
     *     a waiting method reachable, and the file must be freed once the job has read it
     */
    public Supplier<ImportReport> submit(
            Call call, String kind, Upload upload, ImportOptions options, Function<ImportJob, ImportReport> work) {
        if (options.validateOnly()) {
            return startPreview(call, upload, work);
        }
        Attempt attempt = findOrStart(call, upload, kind, options, work);
        return () -> awaitImport(call, kind, attempt);
    }

    private static ImportReport awaitImport(Call call, String kind, Attempt attempt) {
        try {
            ImportReport report = Blocking.await(attempt.report());
            call.basis().recordWrite(attempt.job().lastIndex(), true, attempt.isRetry());
            return report;
        } finally {
            if (!attempt.isRetry()) {
                ImportProgress end = attempt.job().progress();
                LOG.info(
                        "event=import-ended kind={} user={} result={} rows={}",
                        kind,
                        attempt.job().user(),
                        end.step(),
                        end.rowsDone());
            }
        }
    }

    private record Attempt(ImportJob job, Future<ImportReport> report, boolean isRetry) {}

    private synchronized Attempt findOrStart(
            Call call, Upload upload, String kind, ImportOptions options, Function<ImportJob, ImportReport> work) {
        List<?> fingerprint =
                List.of(kind, upload.checksum(), upload.encoding(), upload.mapping(), upload.invalidRows(), options);
        Optional<RetainedImport> first = findRetained(call, call.requestId())
                .filter(each -> each.fingerprint().equals(fingerprint) && each.isReusableForRetry());
        if (first.isPresent()) {
            return new Attempt(first.get().job(), first.get().report(), true);
        }
        var job = new ImportJob(gateway, call, upload);
        CompletableFuture<ImportReport> report = start(job, upload.validate(), work, () -> false);
        reserveMemoryAfterCall(call, upload.file().size(), report);
        retain(new RetainedImport(
                job, fingerprint, gateway.now(), report.thenApply(ImportReport::withoutCodesAndFile)));
        return new Attempt(job, report, false);
    }

    /** Returns the progress of one of the caller's imports or running previews. */
    public synchronized ImportProgress progress(Call call, String id) {
        return activeJobs.stream()
                .filter(each -> matches(each, call, id))
                .findFirst()
                .or(() -> findRetained(call, id).map(RetainedImport::job))
                .orElseThrow(() -> new FailureException(new Failure.ImportUnknown()))
                .progress();
    }

    private synchronized void retain(RetainedImport newImport) {
        retainedImports.add(newImport);
        List<RetainedImport> sameSizeImports = retainedImports.stream()
                .filter(each -> each.job().isSmall() == newImport.job().isSmall())
                .toList();
        if (sameSizeImports.size() > RETAINED_IMPORTS_MAX) {
            retainedImports.remove(sameSizeImports.getFirst());
        }
    }

    private Optional<RetainedImport> findRetained(Call call, String id) {
        Instant cutoff = gateway.now().minus(RETENTION_MAX);
        retainedImports.removeIf(each -> each.startedAt().isBefore(cutoff));
        return retainedImports.reversed().stream()
                .filter(each -> matches(each.job(), call, id))
                .findFirst();
    }

    private static boolean matches(ImportJob job, Call call, String id) {
        return job.id().equals(id) && job.user().equals(call.actor().user());
    }

    private static <T> T await(Call call, ImportJob job, Future<T> result) {
        T value = Blocking.await(result);
        call.basis().recordRead(job.lastIndex());
        return value;
    }

    /** @param flaw why the job's input is invalid, if it is */
    private synchronized <T> CompletableFuture<T> start(
            ImportJob job, Optional<Failure> flaw, Function<ImportJob, T> work, BooleanSupplier isCancelled) {
        if (activeJobs.size() >= JOBS_MAX) {
            throw new FailureException(new Failure.Busy("importsMax", Failure.Busy.UPLOAD_RETRY_MILLIS));
        }
        Inputs.check(flaw);
        activeJobs.add(job);
        var result = new CompletableFuture<T>();
        long endNanos = System.nanoTime() + CallTimeouts.LONG_RUNNING.toNanos();
        return result.completeAsync(() -> run(job, work), task -> {
            Thread thread = Threads.named("import").start(task);
            runWhen(
                    () -> isCancelled.getAsBoolean()
                            || gateway.isClosed()
                            || System.nanoTime() - endNanos > 0
                            || job.isOutOfMemory(0),
                    result,
                    thread::interrupt);
        });
    }

    private <T> T run(ImportJob job, Function<ImportJob, T> work) {
        try {
            return job.run(same -> runWithPermit(job, work));
        } finally {
            synchronized (this) {
                activeJobs.remove(job);
            }
            if (!job.isSmall()) {
                gateway.heapGuard().onWorkEnded();
            }
        }
    }

    private <T> T runWithPermit(ImportJob job, Function<ImportJob, T> work) {
        Semaphore jobPermit = job.isSmall() ? smallJobPermit : largeJobPermit;
        try {
            jobPermit.acquire();
        } catch (InterruptedException e) {
            throw new CancellationException();
        }
        try {
            return work.apply(job);
        } finally {
            jobPermit.release();
        }
    }

    /** Keeps counting a file against the upload memory limit if its import continues after the call has ended. */
    private void reserveMemoryAfterCall(Call call, int bytes, CompletableFuture<?> job) {
        Permit permit = permits.acquireUpload();
        runWhen(call.isCancelled(), job, () -> permit.addBytes(bytes));
        job.whenComplete((result, error) -> permit.release());
    }

    /** Polls a condition until the job has ended, and runs the action once if it becomes true. */
    private static void runWhen(BooleanSupplier condition, CompletableFuture<?> job, Runnable action) {
        CompletableFuture.delayedExecutor(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (job.isDone()) {
                        return;
                    }
                    if (condition.getAsBoolean()) {
                        action.run();
                    } else {
                        runWhen(condition, job, action);
                    }
                });
    }
}
