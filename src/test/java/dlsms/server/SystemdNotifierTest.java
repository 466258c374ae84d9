package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdNotifierTest {

    @Test
    void serviceManagerIsNotifiedWhenTheNodeIsReady(@TempDir Path folder) throws Exception {
        Epoll.ensureAvailability();
        String path = folder.resolve("notify").toString();
        Socket socket = Socket.newSocketDomainDgram();
        try {
            socket.bind(new DomainSocketAddress(path));
            SystemdNotifier.notifyReady(Map.of("NOTIFY_SOCKET", path));
            ByteBuffer message = ByteBuffer.allocateDirect(100);
            int size = socket.recvFromDomainSocket(message, 0, 100).receivedAmount();
            byte[] text = new byte[size];
            message.get(0, text);
            assertThat(new String(text, StandardCharsets.US_ASCII)).isEqualTo("READY=1");
        } finally {
            socket.close();
        }
    }

    @Test
    void nodeKeepsRunningIfNoServiceManagerListens(@TempDir Path folder) {
        SystemdNotifier.notifyReady(
                Map.of("NOTIFY_SOCKET", folder.resolve("nobody").toString()));
        SystemdNotifier.notifyReady(Map.of());
    }
}
