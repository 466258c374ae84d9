package dlsms.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class CallScriptTest {

    @Test
    void everyPublicMethodIsTimed() throws IOException {
        assertThat(CallScript.read().missingMethods())
                .as("methods that need an entry in bench-calls.txt")
                .isEmpty();
    }

    @Test
    void aMethodThatOnlyPreparesOthersIsMissing() {
        CallScript script = CallScript.parse("""
                setup 1
                staff GetTerms

                staff GetNode -> untimed
                student GetSeat (first) {seat_id:
                  1} -> id=id
                """);

        assertThat(script.missingMethods())
                .contains("GetTerms", "GetNode", "library.GetSeat")
                .doesNotContain("GetSeat");
    }

    @Test
    void anUnknownMethodIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CallScript.parse("staff GetSeet"))
                .withMessageContaining("GetSeet");
    }
}
