package dlsms.feature.messages.mail;

import dlsms.net.tls.TlsFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** An SMTP server (RFC 5321) on loopback, with scripted replies that imitate university mail servers. */
public final class ScriptedMailServer implements AutoCloseable {

    /** The scripted reply that closes the connection without a response. */
    static final String HANG_UP = "hang up";

    private final ServerSocket listener;
    private final Optional<SSLContext> tls;
    private final AtomicInteger connections = new AtomicInteger();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final List<String> mails = new CopyOnWriteArrayList<>();
    private final List<Socket> open = new CopyOnWriteArrayList<>();

    /** Maps an SMTP command to its reply, or to null for the default. The command {@code .} is the end of an email. */
    private volatile Function<String, String> script = command -> null;

    /** Starts a server that does not offer STARTTLS. */
    public static ScriptedMailServer plain() throws IOException {
        return new ScriptedMailServer(Optional.empty());
    }

    /** @param keys a node's TLS folder, which contains the certificate */
    public static ScriptedMailServer secured(Path keys) throws IOException, GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(
                new TlsFolder(keys)
                        .currentMaterial()
                        .node()
                        .createKeyManagerFactory()
                        .getKeyManagers(),
                null,
                null);
        return new ScriptedMailServer(Optional.of(context));
    }

    private ScriptedMailServer(Optional<SSLContext> tls) throws IOException {
        this.tls = tls;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    int connections() {
        return connections.get();
    }

    public List<String> commands() {
        return commands;
    }

    /** Returns the accepted emails in raw form, including their headers. */
    public List<String> mails() {
        return mails;
    }

    public void answer(Function<String, String> next) {
        script = next;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                open.add(socket);
                connections.incrementAndGet();
                Thread.ofPlatform().daemon().start(() -> serve(socket));
            } catch (IOException e) {
                return; // the listener is closed
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            say(socket, "220 mail.uni.example ESMTP");
            if (talk(socket)) {
                SSLSocket secure = (SSLSocket)
                        tls.orElseThrow().getSocketFactory().createSocket(socket, null, socket.getPort(), true);
                secure.setUseClientMode(false);
                talk(secure);
            }
        } catch (IOException e) {
            // The client has disconnected.
        }
    }

    /** Handles SMTP commands, and returns whether the client has switched to TLS. */
    private boolean talk(Socket socket) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            commands.add(line);
            String answer = Optional.ofNullable(script.apply(line)).orElse(usual(line, socket));
            say(socket, answer);
            if (line.equals("STARTTLS") && answer.startsWith("220")) {
                return true;
            }
            if (line.equals("DATA") && answer.startsWith("354")) {
                receive(socket, lines);
            }
            if (line.equals("QUIT") || answer.startsWith("421")) {
                return false;
            }
        }
        return false;
    }

    private void receive(Socket socket, BufferedReader lines) throws IOException {
        List<String> mail = new ArrayList<>();
        for (String line = lines.readLine(); !".".equals(line); line = lines.readLine()) {
            if (line == null) {
                return;
            }
            mail.add(line);
        }
        String answer = Optional.ofNullable(script.apply(".")).orElse("250 2.0.0 accepted");
        if (answer.startsWith("2")) {
            mails.add(String.join("\r\n", mail));
        }
        say(socket, answer);
    }

    private String usual(String line, Socket socket) {
        String command = line.split("[ :]")[0].toUpperCase(java.util.Locale.ROOT);
        return switch (command) {
            case "EHLO" ->
                "250-mail.uni.example\r\n"
                        + (tls.isPresent() && !(socket instanceof SSLSocket)
                                ? "250-STARTTLS\r\n"
                                : "250-AUTH PLAIN\r\n")
                        + "250 ENHANCEDSTATUSCODES";
            case "STARTTLS" -> "220 2.0.0 ready";
            case "AUTH" -> "235 2.7.0 welcome";
            case "DATA" -> "354 go on";
            case "QUIT" -> "221 2.0.0 bye";
            default -> "250 2.0.0 ok";
        };
    }

    private static void say(Socket socket, String answer) throws IOException {
        if (answer.equals(HANG_UP)) {
            socket.close();
        }
        OutputStream out = socket.getOutputStream();
        out.write((answer + "\r\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Closes all connections, as a server restart would. */
    void drop() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        drop();
    }
}
