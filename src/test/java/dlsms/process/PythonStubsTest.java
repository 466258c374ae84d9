package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that one Python program can use both the original system's API and the v1 API. */
@Tier.All
class PythonStubsTest {

    private static final Path PROTO = Path.of("proto");

    @Test
    void originalAndV1StubsLoadInOnePythonProcess(@TempDir Path folder) throws IOException {
        Path original = Files.createDirectory(folder.resolve("original"));
        Path v1 = Files.createDirectory(folder.resolve("v1"));
        List<String> files = new ArrayList<>(files("dlsms/v1"));
        assertThat(files).hasSizeGreaterThan(10);
        files.addAll(files("google/api"));
        assumeTrue(PythonClientRunner.makeStubs(original, List.of("library.proto", "raft.proto"))
                && PythonClientRunner.makeStubs(v1, files));

        var program = new StringBuilder("import sys\nsys.path[:0] = sys.argv[1:]\n");
        program.append("import library_pb2, library_pb2_grpc, raft_pb2_grpc\n");
        for (String file : files("dlsms/v1")) {
            String name = file.replace(".proto", "").replace('/', '.');
            program.append("import ").append(name).append("_pb2_grpc\n");
        }
        program.append("print(library_pb2.Seat(id=3).id, dlsms.v1.seats_pb2.Seat(id=4).id)");
        var result = Tool.run(
                PythonClientRunner.PYTHON, List.of("-c", program.toString(), original.toString(), v1.toString()));
        assertThat(result.output()).contains("3 4");
        assertThat(result.exitCode()).isZero();
    }

    private static List<String> files(String folder) throws IOException {
        try (Stream<Path> files = Files.list(PROTO.resolve(folder))) {
            return files.map(file -> PROTO.relativize(file).toString()).sorted().toList();
        }
    }
}
