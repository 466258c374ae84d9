package dlsms.feature.imports.table;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.Choices;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.MissingUserFinder;
import dlsms.feature.imports.people.PeopleTable;
import dlsms.feature.imports.table.ImportProgress.Step;
import dlsms.net.gate.CallerAddress;
import dlsms.net.gate.Gate;
import dlsms.net.gate.Limit;
import dlsms.net.gate.Permit;
import dlsms.net.gate.Permits;
import dlsms.net.gate.TrustedProxies;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportQueueTest {

    /** Two people, and enough blank lines to count as a large file. */
    private static final Upload PEOPLE = new Upload(
            ByteString.copyFromUtf8(
                    "id,name\nN1,Ann\nN2,Ben\n" + " ".repeat(99).concat("\n").repeat(700)),
            "");

    private final CountDownLatch release = new CountDownLatch(1);
    private final AtomicBoolean gone = new AtomicBoolean();
    private final Permits permits = new Gate(TrustedProxies.parse(TrustedProxies.NONE), 1_024).permits();
    private TestNode one;
    private ImportQueue queue;
    private Imports imports;

    @BeforeEach
    void start(@TempDir Path folder) {
        one = TestNode.withSampleData(folder);
        queue = new ImportQueue(one.gateway, permits);
        imports = new Imports(one.gateway, queue, one.useCases.noticeList()::usersNotifiedOfLoanEnd, false);
    }

    @AfterEach
    void stop() {
        release.countDown();
        one.close();
    }

    @Test
    void importWaitsForItsTurnAndOutlivesItsCaller() {
        occupy(() -> false);
        var report = enqueue(
                "term",
                () -> imports.start(call("term", gone::get), Imports.Kind.PEOPLE, PEOPLE, Choices.IMPORT)
                        .get());
        gone.set(true);
        Permit other = permits.acquireUpload();
        other.addBytes(Limit.UPLOAD_BYTES.max());
        await("the file still counts against the limit")
                .atMost(Duration.ofMinutes(1))
                .until(other::isTooLarge);
        assertThat(progress("term").step()).isEqualTo(Step.WAITING);

        release.countDown();

        assertThat(Blocking.await(report).codes()).hasSize(2).isEqualTo(imports.codes(call(""), "term"));
        assertThat(progress("term").step()).isEqualTo(Step.DONE);
        assertThat(progress("term").counts().orElseThrow().added()).isEqualTo(2);
        await().atMost(Duration.ofMinutes(1)).until(() -> !other.isTooLarge());
    }

    @Test
    void previewStopsWhenItsCallerHasGone() {
        var running = occupy(gone::get);
        assertThat(progress("first").rowsDone()).isEqualTo(3);
        gone.set(true);

        assertThat(failure(() -> Blocking.await(running))).isInstanceOf(Failure.Unavailable.class);
        assertThat(imports.start(call(""), Imports.Kind.PEOPLE, PEOPLE, Choices.PREVIEW)
                        .get()
                        .counts()
                        .added())
                .isEqualTo(2);
    }

    @Test
    void addingOnePersonDoesNotWaitForALargeImport() {
        var large = occupy(() -> false);
        var person = new Upload(ByteString.copyFromUtf8("id,name\nN3,Cem\n"), "");

        assertThat(imports.start(call(""), Imports.Kind.PEOPLE, person, Choices.IMPORT)
                        .get()
                        .codes())
                .hasSize(1);
        assertThat(large).isNotDone();
    }

    @Test
    void smallImportsDoNotDisplaceTheResultOfALargeOne() {
        imports.start(call("term"), Imports.Kind.PEOPLE, PEOPLE, Choices.IMPORT).get();
        var person = new Upload(ByteString.copyFromUtf8("id,name\nN3,Cem\n"), "");
        IntStream.range(0, 21)
                .forEach(at -> imports.start(call("form" + at), Imports.Kind.PEOPLE, person, Choices.IMPORT)
                        .get());

        assertThat(progress("term").step()).isEqualTo(Step.DONE);
        assertThat(failure(() -> progress("form0"))).isInstanceOf(Failure.ImportUnknown.class);
    }

    @Test
    void causeOfAFailedComparisonCanBeLookedUp() {
        failure(() -> new MissingUserFinder(queue).find(call("list"), PEOPLE));

        assertThat(progress("list").failure()).asString().contains("nobody in the table has an account");
    }

    @Test
    void fullQueueRefusesWithTheNameOfItsLimit() {
        occupy(() -> false);
        IntStream.range(1, ImportQueue.JOBS_MAX)
                .forEach(at -> enqueue("preview" + at, () -> queue.preview(call("preview" + at), PEOPLE, job -> at)));

        assertThat(failure(() -> queue.preview(call(""), PEOPLE, job -> 0)))
                .asString()
                .contains("Busy", "importsMax");
    }

    @Test
    void exportIsRefusedUntilALargeImportHasEnded() {
        var large = occupy(() -> false);
        assertThat(failure(() -> queue.export(call(""), job -> new byte[1])))
                .asString()
                .contains("Busy", "largeTablesMax");

        release.countDown();
        Blocking.await(large);
        assertThat(queue.export(call(""), job -> new byte[1])).hasSize(1);
    }

    @Test
    void importThatFailedPartwayKeepsItsCodesAndIsCompletedOnAnotherNode() {
        Supplier<ImportReport> report = queue.submit(call("term"), "PEOPLE", PEOPLE, Choices.IMPORT, job -> {
            var table = new PeopleTable();
            var row = new LibraryCommand.UserRow("N1", UserChange.NONE, "");
            job.write(table.command(List.of(table.withCode(row, new ImportCodes(one.gateway, job.user(), job.id())))));
            throw new FailureException(new Failure.NotNow("the disk is full"));
        });
        failure(report::get);
        assertThat(progress("term").failure()).contains(new Failure.NotNow("the disk is full"));

        Imports elsewhere = one.imports; // has another queue
        List<ImportReport.AccountCode> first = elsewhere.codes(call(""), "term");
        ImportReport rest = elsewhere
                .start(call("term"), Imports.Kind.PEOPLE, PEOPLE, Choices.IMPORT)
                .get();

        assertThat(first).extracting(ImportReport.AccountCode::studentId).containsExactly("N1");
        assertThat(rest.codes())
                .extracting(ImportReport.AccountCode::code)
                .hasSize(2)
                .startsWith(first.getFirst().code());
    }

    @Test
    void waitingImportStopsWhenItsCallersRoleIsWithdrawn() {
        Call byAlice = call("term").withActor(giveAlice(Role.STAFF));
        occupy(() -> false);
        var report = UseCaseCalls.start(() -> imports.start(byAlice, Imports.Kind.PEOPLE, PEOPLE, Choices.IMPORT)
                .get());
        awaitAdmitted(byAlice, "term");

        giveAlice(Role.STUDENT);
        release.countDown();

        assertThat(failure(() -> Blocking.await(report))).asString().contains("NOT_ALLOWED");
        assertThat(imports.codes(byAlice, "term")).isEmpty();
    }

    @Test
    void runningImportStopsBeforeItsNextWriteWhenItsCallersRoleIsWithdrawn() {
        Supplier<ImportReport> report =
                queue.submit(call("term").withActor(giveAlice(Role.STAFF)), "PEOPLE", PEOPLE, Choices.IMPORT, job -> {
                    giveAlice(Role.STUDENT);
                    job.write(
                            new PeopleTable().command(List.of(new LibraryCommand.UserRow("N1", UserChange.NONE, ""))));
                    return ImportReport.ofUnreadableFile("the write was accepted");
                });

        assertThat(failure(report::get)).asString().contains("NOT_ALLOWED");
    }

    @Test
    void fileIsFreedOnceTheJobHasReadIt() {
        var upload = new AtomicReference<>(new Upload(ByteString.copyFromUtf8("id,name\nN1,Ann\n"), ""));
        var file = new WeakReference<>(upload.get().file());
        var end = new CompletableFuture<ImportReport>();
        Supplier<ImportReport> report =
                queue.submit(call("term"), "PEOPLE", upload.getAndSet(null), Choices.IMPORT, job -> {
                    job.readFile((bytes, encoding) -> Imports.read(new PeopleTable(), bytes, encoding));
                    return end.join();
                });
        CompletableFuture<ImportReport> waiting = UseCaseCalls.start(report);

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return file.refersTo(null);
        });

        end.complete(ImportReport.ofUnreadableFile("the end"));
        assertThat(Blocking.await(waiting).done()).isFalse();
    }

    private Actor giveAlice(Role role) {
        var user = new UserId(1);
        var command = new LibraryCommand.ChangeUser(user, UserChange.NONE.role(Optional.of(role)));
        one.gateway.propose(call(""), command);
        return new Actor(user, role, "Alice");
    }

    /** Starts a preview that runs until the test releases it. */
    private CompletableFuture<Boolean> occupy(BooleanSupplier isGone) {
        var began = new CompletableFuture<Boolean>();
        var result = UseCaseCalls.start(() -> queue.preview(call("first", isGone), PEOPLE, job -> {
            job.reportProgress(Step.CHECKING, 3, 10);
            began.complete(true);
            try {
                return release.await(2, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                throw new CancellationException();
            }
        }));
        Blocking.await(began);
        return result;
    }

    /** Starts a job, and returns once it is in the queue. */
    private <T> CompletableFuture<T> enqueue(String id, Supplier<T> job) {
        CompletableFuture<T> result = UseCaseCalls.start(job);
        awaitAdmitted(call(""), id);
        return result;
    }

    private void awaitAdmitted(Call caller, String id) {
        await().ignoreException(FailureException.class).until(() -> queue.progress(caller, id), Objects::nonNull);
    }

    private ImportProgress progress(String id) {
        return queue.progress(call(""), id);
    }

    private static Call call(String id) {
        return call(id, () -> false);
    }

    private static Call call(String id, BooleanSupplier isGone) {
        var staff = new Actor(new UserId(0), Role.STAFF, "operator");
        return new Call(staff, id, Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE, isGone, CallerAddress.UNKNOWN);
    }
}
