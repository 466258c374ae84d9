package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dlsms.net.gate.Limit;
import dlsms.net.gate.Permit;
import dlsms.net.gate.Permits;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.wire.v1.GetPictureFileRequest;
import dlsms.wire.v1.PictureServiceGrpc;
import dlsms.wire.v1.SetSeatPictureRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PicturesOverGrpcTest {

    @Test
    void eachDownloadTakesAPermitAndReleasesIt(@TempDir Path folder) {
        try (GrpcTestNode loopback = GrpcTestNode.withSampleData(folder)) {
            var stub = PictureServiceGrpc.newBlockingStub(loopback.staff().channel());
            ByteString file = ByteString.copyFrom(SyntheticPictures.noise("png", 4, 3, 1));
            var upload = SetSeatPictureRequest.newBuilder().setSeatId(1).setContent(file);
            String hash = stub.setSeatPicture(upload.build()).getHash();
            var request = GetPictureFileRequest.newBuilder().setHash(hash).build();
            Permits permits = loopback.api.gate().permits();
            List<Permit> others = Stream.generate(permits::acquirePictureDownload)
                    .limit(Limit.PICTURE_DOWNLOADS.max())
                    .toList();

            assertThatThrownBy(() -> stub.getPictureFile(request)).hasMessageContaining("pictureDownloadsMax");
            assertThat(permits.refusals(Limit.PICTURE_DOWNLOADS)).isEqualTo(1);

            others.getFirst().release();
            assertThat(stub.getPictureFile(request).getData()).isEqualTo(file);
            await().ignoreExceptions()
                    .until(() -> stub.getPictureFile(request).getData().equals(file));
        }
    }
}
