package dlsms.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.WebNode;
import dlsms.tier.Tier;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tier.Release
class LiveStreamTest {

    @Test
    @Timeout(60)
    void idOfARealStreamsFirstEventIsFound(@TempDir Path folder) throws IOException {
        try (var node = WebNode.withSampleData(folder);
                var socket = new Socket(
                        InetAddress.getLoopbackAddress(), node.uri("/").getPort())) {
            HttpRequest live =
                    node.by(WebNode.ALICE, "/v1/branches/Main%20Library/live").build();
            String request = "GET %s HTTP/1.1\r\nHost: test\r\nAccept-Encoding: gzip\r\nAuthorization: %s\r\n\r\n"
                    .formatted(
                            live.uri().getRawPath(),
                            live.headers().firstValue("Authorization").orElseThrow());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var ids = new ArrayList<Long>();
            var channel = new EmbeddedChannel(new LiveStream(new LiveStream.LastEvent(), ids::add));

            while (ids.isEmpty()) {
                channel.writeInbound(
                        Unpooled.wrappedBuffer(socket.getInputStream().readNBytes(1)));
            }

            assertThat(ids.getFirst()).isPositive();
            channel.finishAndReleaseAll();
        }
    }
}
