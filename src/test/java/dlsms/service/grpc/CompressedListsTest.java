package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.GetSeatsRequest;
import dlsms.wire.library.GetSeatsResponse;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompressedListsTest {

    @Test
    void longListsAreCompressedIfTheClientSupportsIt(@TempDir Path folder) {
        try (GrpcTestNode loopback = GrpcTestNode.withSampleData(folder)) {
            Caller staff = loopback.staff();
            assertThat(seats(staff).getCount()).isLessThan(200);
            assertThat(staff.encoding()).isNotEqualTo(Gzip.ENCODING_NAME);
            for (int more = 0; more < 200; more++) {
                staff.operator()
                        .addSeat(AddSeatRequest.newBuilder()
                                .setBranch("Zoo Library")
                                .setArea("Cage")
                                .build());
            }
            GetSeatsResponse list = seats(staff);
            assertThat(list.getSeatsCount()).isGreaterThan(200);
            assertThat(staff.encoding()).isEqualTo(Gzip.ENCODING_NAME);
            assertThat(seats(staff)).isEqualTo(list);

            ManagedChannel plain = loopback.connect()
                    .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
                    .build();
            try {
                Caller old = staff.withChannel(plain);
                assertThat(seats(old)).isEqualTo(list);
                assertThat(old.encoding()).isNotEqualTo(Gzip.ENCODING_NAME);
            } finally {
                plain.shutdownNow();
            }
        }
    }

    private static GetSeatsResponse seats(Caller caller) {
        return caller.seats().getSeats(GetSeatsRequest.getDefaultInstance());
    }
}
