package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.RetryInfo;
import dlsms.arch.DocumentedError;
import dlsms.core.rules.Refusals;
import dlsms.integration.auth.AccountProblem;
import dlsms.service.Failure;
import dlsms.service.Problem;
import dlsms.service.Voters;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the error tables in docs/api/api.md list exactly the errors that the API returns. */
class GrpcErrorsTest {

    private static final Metadata.Key<String> PUSHBACK =
            Metadata.Key.of("grpc-retry-pushback-ms", Metadata.ASCII_STRING_MARSHALLER);

    @Test
    void documentedErrorsMatchTheActualErrors() throws IOException {
        SortedMap<String, DocumentedError> rows = rows();
        SortedMap<String, String> said = new TreeMap<>();
        for (RefusedCall refusal : refusals()) {
            said.put(refusal.reason(), refusal.code() + ": " + refusal.text());
            DocumentedError row = rows.get(refusal.reason());
            assertThat(row).as("row of %s", refusal.reason()).isNotNull();
            assertThat(row.code()).isEqualTo(refusal.code().name());
            if (row.text().endsWith("…")) {
                assertThat(refusal.text()).startsWith(row.text().replace("…", ""));
            } else if (!row.text().startsWith("says")) {
                assertThat(refusal.text()).isEqualTo(row.text());
            }
            refusal.details()
                    .keySet()
                    .forEach(detail -> assertThat(row.details()).contains(detail));
        }
        assertThat(said.keySet()).isEqualTo(rows.keySet());
    }

    @Test
    void busyErrorHasARetryDelayInBothTrailerAndDetails() throws Exception {
        var trailers = GrpcErrors.of(new Failure.Busy("proposalsMax", 1_350)).getTrailers();
        assertThat(trailers.get(PUSHBACK)).isEqualTo("1350");
        var details = StatusProto.fromStatusAndTrailers(Status.RESOURCE_EXHAUSTED, trailers);
        var delay = details.getDetails(1).unpack(RetryInfo.class).getRetryDelay();
        assertThat(delay.getSeconds()).isEqualTo(1);
        assertThat(delay.getNanos()).isEqualTo(350_000_000);

        var never = GrpcErrors.of(new Failure.Busy("commandBytesMax", 0)).getTrailers();
        assertThat(never.get(PUSHBACK)).isNull();
        assertThat(StatusProto.fromStatusAndTrailers(Status.RESOURCE_EXHAUSTED, never)
                        .getDetailsList())
                .hasSize(1);
    }

    /** An API layer can then derive the HTTP status from the kind alone, as it does the gRPC code. */
    @Test
    void reasonsOfTheSameKindHaveTheSameHttpStatus() throws IOException {
        SortedMap<String, DocumentedError> rows = rows();
        SortedMap<Problem.Kind, Integer> codes = new TreeMap<>();
        for (Problem problem : problems()) {
            int code = rows.get(problem.reason()).httpStatus();
            assertThat(codes.getOrDefault(problem.kind(), code))
                    .as(problem.reason())
                    .isEqualTo(code);
            codes.put(problem.kind(), code);
        }
        assertThat(codes.keySet()).containsExactly(Problem.Kind.values());
    }

    private static List<RefusedCall> refusals() {
        return problems().stream()
                .map(problem -> RefusedCall.of(() -> {
                    throw GrpcErrors.of(problem);
                }))
                .toList();
    }

    private static List<Problem> problems() {
        var failures = new ArrayList<Failure>();
        Refusals.ALL.forEach(why -> failures.add(new Failure.Rejected(why)));
        for (Failure.InvalidReason flaw : Failure.InvalidReason.values()) {
            var limit = flaw == Failure.InvalidReason.BAD_TEXT ? OptionalLong.of(200) : OptionalLong.empty();
            failures.add(new Failure.Invalid(flaw, "name", "name is wrong", limit));
        }
        for (Failure.CredentialsError credentials : Failure.CredentialsError.values()) {
            failures.add(new Failure.Unauthenticated(credentials));
        }
        for (Failure.Reason reason : Failure.Reason.values()) {
            failures.add(new Failure.Unavailable(reason, "why"));
        }
        for (Failure.Feature way : Failure.Feature.values()) {
            failures.add(new Failure.FeatureDisabled(way));
        }
        for (AccountProblem fault : AccountProblem.values()) {
            failures.add(new Failure.UniversityAccount(fault));
        }
        failures.add(new Failure.LibraryAccount());
        var few = new Voters(2, 3, 5, List.of("n3", "n4", "n5"), true, "2 of 5 nodes answer, 3 are needed");
        failures.add(new Failure.NoMajority(few, true));
        failures.add(new Failure.NoMajority(few, false));
        failures.add(new Failure.Busy("proposalsMax"));
        failures.add(new Failure.NotLeader("n2"));
        failures.add(new Failure.UpgradeUnderWay(0, 1));
        failures.add(new Failure.NotNow("another change is under way"));
        var others =
                Stream.of(Problem.INTERNAL, Problem.STREAM_TOO_OLD, Problem.malformedRequest("a.B/C", "it is cut off"));
        return Stream.concat(failures.stream().map(Problem::of), others).toList();
    }

    private static SortedMap<String, DocumentedError> rows() throws IOException {
        SortedMap<String, DocumentedError> rows = new TreeMap<>();
        DocumentedError.readAll(Path.of("")).forEach(row -> rows.put(row.reason(), row));
        return rows;
    }
}
