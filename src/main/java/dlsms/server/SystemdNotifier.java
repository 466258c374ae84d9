package dlsms.server;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies systemd that the node is ready, if systemd started this process and expects a notification. */
final class SystemdNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);

    private SystemdNotifier() {}

    static void notifyReady(Map<String, String> environment) {
        String path = environment.getOrDefault("NOTIFY_SOCKET", "");
        if (!path.isEmpty()) {
            try {
                send(path, "READY=1");
            } catch (IOException | LinkageError e) {
                LOG.warn("event=service-manager-not-told socket={}", path, e);
            }
        }
    }

    private static void send(String path, String text) throws IOException {
        Epoll.ensureAvailability(); // loads the native library for Unix datagram sockets, which the JDK lacks
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        ByteBuffer message = ByteBuffer.allocateDirect(bytes.length).put(bytes);
        Socket socket = Socket.newSocketDomainDgram();
        try {
            // An @ stands for the zero byte at the beginning of an abstract socket name.
            byte[] name = path.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
            socket.sendToDomainSocket(message, 0, bytes.length, name);
        } finally {
            socket.close();
        }
    }
}
