package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.OpeningHours;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.SeatsChange;
import dlsms.wire.v1.WatchSeatsRequest;
import java.nio.file.Path;
import java.util.Iterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the live seat stream over gRPC. */
@Timeout(30)
class WatchSeatsTest {

    private GrpcTestNode loopback;

    @BeforeEach
    void start(@TempDir Path folder) {
        loopback = GrpcTestNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        loopback.close();
    }

    private Iterator<SeatsChange> watch(long afterIndex) {
        return SeatServiceGrpc.newBlockingStub(
                        loopback.student(GrpcTestNode.BOB).channel())
                .watchSeats(WatchSeatsRequest.newBuilder()
                        .setBranch("Main Library")
                        .setAfterIndex(afterIndex)
                        .build());
    }

    private void reserve(int seat) {
        long now = loopback.testNode.clock.now().toEpochMilli();
        ReservationServiceGrpc.newBlockingStub(
                        loopback.student(GrpcTestNode.ALICE).channel())
                .createReservation(CreateReservationRequest.newBuilder()
                        .setSeatId(seat)
                        .setStartTime(Timestamps.fromMillis(now))
                        .setEndTime(Timestamps.fromMillis(now + 3_600_000))
                        .build());
    }

    @Test
    void watcherReceivesChangesAndCanResumeFromAnIndex() {
        Iterator<SeatsChange> changes = watch(0);
        SeatsChange all = changes.next();
        assertThat(all.getComplete()).isTrue();

        reserve(3);
        SeatsChange change = changes.next();
        assertThat(change.getSeatsList()).extracting(Seat::getId).containsExactly(3);
        assertThat(change.getSeats(0).getTakenCount()).isEqualTo(1);

        SeatsChange missed = watch(all.getIndex()).next();
        assertThat(missed.getComplete()).isFalse();
        assertThat(missed.getSeatsList()).extracting(Seat::getId).containsExactly(3);
    }

    @Test
    void watcherLearnsOfChangedHoursAlthoughNoSeatHasChanged() {
        Iterator<SeatsChange> changes = watch(0);
        SeatsChange all = changes.next();
        reserve(3);
        assertThat(changes.next().getSettingsVersion()).isEqualTo(all.getSettingsVersion());

        OpeningHoursServiceGrpc.newBlockingStub(loopback.staff().channel())
                .setOpeningHours(
                        OpeningHours.newBuilder().setTimeZone("Europe/Berlin").build());

        SeatsChange change = changes.next();
        assertThat(change.getSeatsList()).isEmpty();
        assertThat(change.getSettingsVersion()).isNotEqualTo(all.getSettingsVersion());
        assertThat(watch(all.getIndex()).next().getSettingsVersion()).isEqualTo(change.getSettingsVersion());
    }
}
