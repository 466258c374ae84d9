package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UploadBodyTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 49_152, 49_153, 200_000})
    void fileIsDecodedHoweverEncodersWriteIt(int size) {
        byte[] file = new byte[size];
        new Random(size).nextBytes(file);
        String plain = Base64.getEncoder().encodeToString(file);
        for (String text : List.of(
                plain,
                plain.replace("/", "\\/").replace("+", "\\u002B").replace("=", "\\u003d"),
                Base64.getUrlEncoder().withoutPadding().encodeToString(file),
                Base64.getMimeEncoder().encodeToString(file).replace("\r\n", "\\r\\n"))) {
            UploadBody body = read("{ 'file' : '" + text + "', 'encoding':'UTF-8'}");

            assertThat(body.file()).contains(ByteString.copyFrom(file));
            assertThat(body.json()).hasToString("{ \"file\" : \"\", \"encoding\":\"UTF-8\"}");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'encoding':'file','x':'y'}",
                "{'columns':[{'file':'ä'}]}",
                "{'a\\'file':'{'}",
                "{'file':null,'x':'y'}"
            })
    void otherFieldsAreUnchanged(String json) {
        assertThat(read(json).file()).isEmpty();
        assertThat(read(json).json()).hasToString(json.replace('\'', '"'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"id,name", "QUJD\\'", "QUJ\\uZZZZ", "Q"})
    void fileThatIsNotBase64IsRefused(String text) {
        assertThatThrownBy(() -> read("{'file':'" + text + "'}")).hasMessageContaining("file is not in Base64");
    }

    private static UploadBody read(String json) {
        var body = new UploadBody();
        for (byte each : json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)) {
            body.add(new byte[] {each});
        }
        return body;
    }
}
