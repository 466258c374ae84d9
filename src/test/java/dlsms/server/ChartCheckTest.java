package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.node.NodeView;
import dlsms.feature.doctor.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartCheckTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | voter returning voter         |
            3 | voter                         | run: kubectl exec a-0 -- pod resize 3
            3 | voter voter learner           | run: kubectl exec a-0 -- pod resize 3
            3 | voter voter voter voter voter | run: kubectl exec a-0 -- pod resize 3
            1 | voter voter voter             | Set nodes to 3 again
            """)
    void countThatDiffersFromTheVotersIsAProblem(int count, String roles, String advice, @TempDir Path folder)
            throws IOException {
        var environment = Map.of("DLSMS_CLUSTER_DIR", folder.toString());
        assertThat(ChartCheck.find(environment)).isEmpty();
        Files.writeString(
                Files.createDirectory(folder.resolve("..data")).resolve("peers"),
                IntStream.range(0, count)
                        .mapToObj(number -> "a-%d@a-%<d.a-nodes:9190".formatted(number))
                        .collect(Collectors.joining(",")));
        String[] each = roles.split(" ");

        List<Finding> findings = ChartCheck.find(environment)
                .orElseThrow()
                .run(IntStream.range(0, each.length)
                        .mapToObj(number -> new NodeView.MemberView("a-" + number, "", each[number], 1))
                        .toList());

        assertThat(findings)
                .hasSize(advice == null ? 0 : 1)
                .allMatch(finding -> finding.text().contains(advice));
    }
}
