package dlsms.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the annotations and pom.xml put each test into the intended tier. */
class TiersTest {

    private static final Pattern SLOW_CLASS = Pattern.compile("(?m)^@(Tier\\.|NeedsBrowser)");
    private static final Pattern SLOW_METHOD = Pattern.compile("(?m)^ +@(Tier\\.|NeedsBrowser)");
    private static final Pattern TEST_METHOD = Pattern.compile("(?m)^ +@\\w*Test\\b");

    @Test
    void pomMentionsEveryTierTag() throws IOException {
        String slow = Files.readString(Path.of("pom.xml")).replaceFirst("(?s).*<tags.slow>(.*)</tags.slow>.*", "$1");

        assertThat(Stream.of(Tier.class.getClasses())
                        .map(tier -> tier.getAnnotation(Tag.class).value()))
                .containsExactlyInAnyOrder(slow.split(","));
    }

    @Test
    void propertiesGetTheSameTagsAsOtherTests() {
        assertThat(Tier.class.getClasses())
                .allSatisfy(tier -> assertThat(
                                tier.getAnnotation(net.jqwik.api.Tag.class).value())
                        .isEqualTo(tier.getAnnotation(Tag.class).value()));
    }

    @Test
    void operatorCasesAreTheOnlyProcessTestsInTheQuickTier() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            List<Path> processTests =
                    files.filter(file -> file.toString().endsWith("IT.java")).toList();

            assertThat(processTests)
                    .filteredOn(TiersTest::isQuick)
                    .containsExactly(Path.of("src/test/java/dlsms/process/OperatorCasesIT.java"));
        }
    }

    private static boolean isQuick(Path source) {
        try {
            String text = Files.readString(source);
            return count(SLOW_CLASS, text) == 0 && count(SLOW_METHOD, text) < count(TEST_METHOD, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long count(Pattern pattern, String text) {
        return pattern.matcher(text).results().count();
    }
}
