package dlsms.term;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.term.judge.Exemption;
import dlsms.term.judge.Promise;
import dlsms.term.judge.PromiseLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the manual's limits of the promises equal to those that the judge applies. */
class PromisesDocumentTest {

    private static final Path PAGE = Path.of("docs/reference/promises.md");
    private static final Path JUDGE = Path.of("src/test/java/dlsms/term/judge");
    private static final Pattern LINK = Pattern.compile("\\[(.*?)]\\(.*?\\)");

    @Test
    void tablesListExactlyTheLimitsOfEachPromise() throws IOException {
        var expected = new ArrayList<String>();
        for (Promise promise : Promise.values()) {
            expected.addAll(List.of("## Promise " + promise.number(), "| limits |", "|---|"));
            Stream.of(PromiseLimit.values())
                    .filter(limit -> limit.promise() == promise)
                    .forEach(limit -> expected.add("| " + limit.sentence() + " |"));
        }

        assertThat(Files.readAllLines(PAGE))
                .filteredOn(line -> line.startsWith("## ") || line.contains("|"))
                .map(line -> LINK.matcher(line).replaceAll("$1"))
                .containsExactlyElementsOf(expected);
    }

    @Test
    void judgeRefersToEveryLimitAndExemption() throws IOException {
        var sources = new StringBuilder();
        try (Stream<Path> files = Files.list(JUDGE)) {
            for (Path file : files.toList()) {
                sources.append(Files.readString(file));
            }
        }

        assertThat(PromiseLimit.values())
                .filteredOn(limit -> !isMentioned(limit, sources))
                .isEmpty();
        assertThat(Exemption.values())
                .filteredOn(exemption -> !isMentioned(exemption, sources))
                .isEmpty();
    }

    private static boolean isMentioned(Enum<?> constant, CharSequence sources) {
        String name = constant.getDeclaringClass().getSimpleName() + "[.#]" + constant.name() + "\\b";
        return Pattern.compile(name).matcher(sources).find();
    }
}
