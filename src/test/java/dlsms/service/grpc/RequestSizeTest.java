package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dlsms.net.gate.Limit;
import dlsms.net.gate.Permit;
import dlsms.tier.Tier;
import dlsms.wire.v1.FindHolidaysRequest;
import dlsms.wire.v1.ImportReport;
import dlsms.wire.v1.ImportRequest;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestSizeTest {

    private static final ByteString LARGE = ByteString.copyFromUtf8("id,name,remark\n"
            + IntStream.range(0, 10_000)
                    .mapToObj(at -> "N" + at + ",Ann," + "x".repeat(900) + "\n")
                    .collect(Collectors.joining()));

    private static GrpcTestNode loopback;

    @BeforeAll
    static void start(@TempDir Path folder) {
        loopback = GrpcTestNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        loopback.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    @Tier.Release
    void onlySpreadsheetsMayExceedTheUsualLimit(String compression) {
        assertThat(preview(compression).getAdded()).isEqualTo(10_000);
        assertThatThrownBy(() -> OpeningHoursServiceGrpc.newBlockingStub(
                                loopback.staff().channel())
                        .withCompression(compression)
                        .withDeadlineAfter(1, TimeUnit.MINUTES)
                        .findHolidays(
                                FindHolidaysRequest.newBuilder().setFile(LARGE).build()))
                .hasMessageContaining("RESOURCE_EXHAUSTED: gRPC message exceeds maximum size 8388608");
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void uploadIsRefusedWhileOthersHoldTheMemory(String compression) {
        Permit others = loopback.api.gate().permits().acquireUpload();
        others.addBytes(Limit.UPLOAD_BYTES.max() - (1 << 20));
        try {
            assertThatThrownBy(() -> preview(compression))
                    .hasMessageContaining("RESOURCE_EXHAUSTED: Busy: uploadBytesHeldMax");
        } finally {
            others.release();
        }
    }

    private static ImportReport preview(String compression) {
        return ImportServiceGrpc.newBlockingStub(loopback.staff().channel())
                .withCompression(compression)
                .importUsers(ImportRequest.newBuilder()
                        .setFile(LARGE)
                        .setValidateOnly(true)
                        .build());
    }
}
