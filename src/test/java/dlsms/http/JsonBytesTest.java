package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonBytesTest {

    /** The comma that the bracket replaces is at the end of the first part, at the start of the second, or nearby. */
    @ParameterizedTest
    @ValueSource(ints = {-2, -1, 0, 1})
    void longTextIsSplitIntoPartsThatAreDecompressedOnDemand(int excessBytes) {
        String start = "[" + "1".repeat(JsonBytes.UNCOMPRESSED_BYTES_MAX - 1 + excessBytes);

        List<BodyPart> parts =
                new JsonBytes().add(start).add(',').closeWith(']').add("\n\n").takeParts();

        assertThat(new ResponseBody(parts).plain().toString()).isEqualTo(start + "]\n\n");
        assertThat(parts)
                .hasSizeGreaterThan(1)
                .allSatisfy(part -> assertThat(part.uncompressed()).isNotSameAs(part.uncompressed()));
    }
}
