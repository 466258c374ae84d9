package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs every function of the original system's Python client.
 *
 * @param stubs the folder of the stubs generated from proto/
 */
public record PythonClientRunner(Path stubs) {
    static final String PYTHON = "/usr/bin/python3";

    /** Generates the stubs. Returns empty if gRPC for Python is not installed, which is an error on CI. */
    public static Optional<PythonClientRunner> prepare(Path stubs) {
        return makeStubs(stubs, List.of("library.proto", "raft.proto"))
                ? Optional.of(new PythonClientRunner(stubs))
                : Optional.empty();
    }

    /** Generates Python stubs for the given files of proto/, as a user would. Returns whether it could. */
    static boolean makeStubs(Path folder, List<String> files) {
        var plugin = onPath("grpc_python_plugin");
        var protoc = onPath("protoc");
        boolean there = plugin.isPresent()
                && protoc.isPresent()
                && Files.isExecutable(Path.of(PYTHON))
                && Tool.run(PYTHON, List.of("-c", "import grpc, google.protobuf"))
                                .exitCode()
                        == 0;
        if (!there && "true".equals(System.getenv("CI"))) {
            throw new AssertionError("python3-grpcio, protobuf-compiler and protobuf-compiler-grpc must be installed");
        }
        if (!there) {
            System.err.println("SKIPPED: the client in Python. It needs Debian's packages python3-grpcio,"
                    + " protobuf-compiler and protobuf-compiler-grpc.");
            return false;
        }
        var arguments = new ArrayList<>(List.of(
                "--proto_path=" + Path.of("proto").toAbsolutePath(),
                "--experimental_allow_proto3_optional",
                "--python_out=" + folder,
                "--grpc_out=" + folder,
                "--plugin=protoc-gen-grpc=" + plugin.orElseThrow()));
        arguments.addAll(files);
        var result = Tool.run(protoc.orElseThrow().toString(), arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return true;
    }

    /**
     * @param addresses comma-separated HOST:PORT pairs, which are used in turn
     * @return the client's output and exit code
     */
    public Tool.Result run(String addresses, String operatorToken, boolean sendsToken) {
        var all = new ArrayList<>(List.of(
                Path.of("src/test/python/original_client.py").toAbsolutePath().toString(),
                "--stubs=" + stubs,
                "--nodes=" + addresses,
                "--operator-token=" + operatorToken));
        if (!sendsToken) {
            all.add("--without-token");
        }
        return Tool.run(PYTHON, all);
    }

    private static Optional<Path> onPath(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
